#pragma once

// What an editor does with whole lines: the cursor's own, or all that its selection touches. Each is one step of undo.

#include <QTextCursor>

namespace halab::app {

/// "# " before each line, or away again where all lines have it.
void toggleComments(const QTextCursor& cursor);
void deleteLines(QTextCursor& cursor);
/// Up (−1) or down (1), past the next line.
void moveLines(QTextCursor& cursor, int by);
/// The same lines once more; the cursor goes into the upper (−1) or the lower ones (1).
void copyLines(QTextCursor& cursor, int by);

/// To the first letter of the line, or before its blanks where the cursor is there already.
void goToStart(QTextCursor& cursor, QTextCursor::MoveMode mode);

} // namespace halab::app
