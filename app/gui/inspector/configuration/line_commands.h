#pragma once

// Editor commands that act on the cursor's line, or on all lines that its selection touches. Each is one undo step.

#include <QTextCursor>

namespace halab::app {

/// Comments out each non-empty line with "# ". If all these lines are already comments, uncomments them instead.
void toggleComments(const QTextCursor& cursor);
void deleteLines(QTextCursor& cursor);
/// Moves the lines up (-1) or down (1) by one line.
void moveLines(QTextCursor& cursor, int direction);
/// Duplicates the selected lines. Puts the cursor in the upper copy if `direction` is -1, or in the lower copy if it is
/// 1.
void duplicateLines(QTextCursor& cursor, int direction);

/// Implements the Home key: moves the cursor to the line's first non-space character. If the cursor is already on that
/// character, moves it to column 0.
void moveToLineStart(QTextCursor& cursor, QTextCursor::MoveMode mode);

} // namespace halab::app
