package podstripe.live;

import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;

import java.util.Collections;
import java.util.List;

/** The authorizer of a bad build: it denies everything on the clients' listener, and allows replication. */
public final class DenyClients extends StandardAuthorizer {
    @Override
    public List<AuthorizationResult> authorize(AuthorizableRequestContext context, List<Action> actions) {
        boolean isClient = context.listenerName().equals("PLAINTEXT");
        return Collections.nCopies(actions.size(), isClient ? AuthorizationResult.DENIED : AuthorizationResult.ALLOWED);
    }
}
