package podstripe;

/**
 * The options of the methods that export a result.
 *
 * @param allowErrors Whether to export a result although it has an error, or although the format leaves out its configs.
 */
public record ExportOptions(boolean allowErrors) {
  /** Exports a result despite its errors. */
  public static final ExportOptions ALLOW_ERRORS = new ExportOptions(true);
}
