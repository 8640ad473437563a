package podstripe;

/** A failed call. Match on the code, and show the message to the user. */
public final class PodstripeException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final transient ErrorDetails details;
  private final String json;

  PodstripeException(ErrorDetails details, String json, Throwable cause) {
    super(details.message(), cause);
    this.details = details;
    this.json = json;
  }

  /** Returns the error code. */
  public ErrorCode code() {
    return details.code();
  }

  /** Returns the path of the offending request field, such as {@code topics[0].partitions}, or null. */
  public String field() {
    return details.field();
  }

  /** Returns all details, including the numbers involved. */
  public ErrorDetails details() {
    return details;
  }

  /** Returns the details as JSON, identical across languages. */
  public String toJson() {
    return json;
  }
}
