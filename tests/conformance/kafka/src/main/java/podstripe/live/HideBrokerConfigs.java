package podstripe.live;

import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;

import java.util.List;

/** An authorizer that allows everything except DescribeConfigs on the cluster. */
public final class HideBrokerConfigs extends StandardAuthorizer {
    @Override
    public List<AuthorizationResult> authorize(AuthorizableRequestContext context, List<Action> actions) {
        return actions.stream().map(HideBrokerConfigs::decide).toList();
    }

    private static AuthorizationResult decide(Action action) {
        boolean isHidden = action.operation() == AclOperation.DESCRIBE_CONFIGS
            && action.resourcePattern().resourceType() == ResourceType.CLUSTER;
        return isHidden ? AuthorizationResult.DENIED : AuthorizationResult.ALLOWED;
    }
}
