#pragma once

// Editor commands that act on the cursor's line, or on all lines that its selection touches. Each is one undo step.

#include <QTextCursor>

namespace halab::app {

/// Prefixes each non-empty line with "# ", or removes the prefix if all are comments.
void toggleComments(const QTextCursor& cursor);
void deleteLines(QTextCursor& cursor);
/// Moves the lines up (-1) or down (1) by one line.
void moveLines(QTextCursor& cursor, int direction);
/// Duplicates the lines and puts the cursor in the upper (-1) or lower (1) copy.
void duplicateLines(QTextCursor& cursor, int direction);

/// Moves the cursor to the line's first non-space character, or to column 0 if it is already there.
void moveToLineStart(QTextCursor& cursor, QTextCursor::MoveMode mode);

} // namespace halab::app
