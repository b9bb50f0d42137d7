package dev.plumb.yaml;

import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.scanner.Scanner;
import org.yaml.snakeyaml.scanner.ScannerException;
import org.yaml.snakeyaml.scanner.ScannerImpl;
import org.yaml.snakeyaml.tokens.Token;

/**
 * SnakeYAML's scanner, with what JSON and Ansible allow as well: the escape {@code \/}, and tabs
 * between tokens unless they indent a block.
 */
final class YamlScanner implements Scanner {

  static {
    // SnakeYAML has no option for escapes, but publishes its table.
    ScannerImpl.ESCAPE_REPLACEMENTS.put('/', "/");
    ScannerImpl.ESCAPE_REPLACEMENTS.put('\t', "\t");
  }

  private final YamlCursor cursor;
  private final ScannerImpl scanner;

  /** The number of open brackets and braces among the tokens that the parser has taken. */
  private int flowLevel;

  YamlScanner(String text) {
    cursor = new YamlCursor(text);
    scanner = new ScannerImpl(cursor, new LoaderOptions());
  }

  @Override
  public boolean checkToken(Token.ID... choices) {
    scan();
    return scanner.checkToken(choices);
  }

  @Override
  public Token peekToken() {
    scan();
    return scanner.peekToken();
  }

  @Override
  public Token getToken() {
    scan();
    Token token = scanner.getToken();
    switch (token.getTokenId()) {
      case FlowMappingStart, FlowSequenceStart -> flowLevel++;
      case FlowMappingEnd, FlowSequenceEnd -> flowLevel--;
      default -> {}
    }
    return token;
  }

  @Override
  public void resetDocumentIndex() {}

  /** Lets the scanner find the next token. It fails at a tab before it has consumed anything. */
  private void scan() {
    boolean drained = false;
    while (true) {
      try {
        scanner.checkToken();
        return;
      } catch (IllegalArgumentException e) {
        // SnakeYAML does not check the digits of an escape at the end of the text, or their value.
        Mark mark = cursor.getMark();
        throw new ScannerException(
            "while scanning a double-quoted scalar", mark, "invalid escape", mark, e.getMessage());
      } catch (ScannerException e) {
        if (cursor.peek() != '\t' || !"while scanning for the next token".equals(e.getContext())) {
          throw e;
        }
        if (cursor.isInIndentation() && flowLevel == 0) {
          // An opening bracket of the previous line may still wait in the scanner.
          if (drained) {
            throw e;
          }
          drained = true;
          continue;
        }
        while (cursor.peek() == '\t' || cursor.peek() == ' ') {
          cursor.forward();
        }
      }
    }
  }
}
