#include "gui/inspector/configuration/line_commands.h"

#include <QList>
#include <QTextBlock>
#include <QTextDocument>

#include <algorithm>

namespace halab::app {

namespace {

/// The range of lines that a selection touches. begin() and end() are document positions.
struct SelectedLines {
    QTextBlock first, last;

    int begin() const { return first.position(); }
    /// Returns the document position of the end of the last line, before its newline.
    int end() const { return last.position() + last.length() - 1; }
    QString text() const
    {
        QStringList lines;
        for (auto line = first; line.isValid() && line.position() <= last.position(); line = line.next())
            lines << line.text();
        return lines.join(u'\n');
    }
};

SelectedLines selectedLines(const QTextCursor& cursor)
{
    const auto* document = cursor.document();
    const auto first = document->findBlock(cursor.selectionStart());
    auto last = document->findBlock(cursor.selectionEnd());
    if (last != first && cursor.selectionEnd() == last.position()) // No character of the last line is selected.
        last = last.previous();
    return {first, last};
}

int leadingWhitespaceLength(const QString& line)
{
    const auto text = std::ranges::find_if(line, [](QChar c) { return !c.isSpace(); });
    return int(text - line.begin());
}

void replaceDocumentRange(const QTextCursor& cursor, int from, int to, const QString& text)
{
    QTextCursor edit(cursor);
    edit.setPosition(from);
    edit.setPosition(to, QTextCursor::KeepAnchor);
    edit.insertText(text);
}

/// Selects from `anchor` to `position`, both relative to the document position `base`.
void restoreSelection(QTextCursor& cursor, int anchor, int position, int base)
{
    const int last = cursor.document()->characterCount() - 1;
    cursor.setPosition(std::min(base + anchor, last));
    cursor.setPosition(std::min(base + position, last), QTextCursor::KeepAnchor);
}

} // namespace

void toggleComments(const QTextCursor& cursor)
{
    const auto lines = selectedLines(cursor);
    QList<QTextBlock> nonEmptyLines;
    for (auto line = lines.first; line.isValid() && line.position() <= lines.end(); line = line.next())
        if (!line.text().trimmed().isEmpty())
            nonEmptyLines << line;
    if (nonEmptyLines.isEmpty())
        return;
    const auto indent = [](const QTextBlock& line) { return leadingWhitespaceLength(line.text()); };
    const bool areComments =
        std::ranges::all_of(nonEmptyLines, [&](const QTextBlock& line) { return line.text()[indent(line)] == u'#'; });
    const int column = indent(std::ranges::min(nonEmptyLines, {}, indent));
    QTextCursor edit(cursor);
    edit.beginEditBlock();
    for (const auto& line : nonEmptyLines) {
        const int at = line.position() + (areComments ? indent(line) : column);
        const int length = line.text().mid(indent(line)).startsWith(QStringLiteral("# ")) ? 2 : 1;
        replaceDocumentRange(edit, at, areComments ? at + length : at, areComments ? QString() : QStringLiteral("# "));
    }
    edit.endEditBlock();
}

void deleteLines(QTextCursor& cursor)
{
    const auto lines = selectedLines(cursor);
    const int column = cursor.positionInBlock();
    const bool hasNext = lines.last.next().isValid();
    const int from = hasNext ? lines.begin() : std::max(0, lines.begin() - 1);
    replaceDocumentRange(cursor, from, hasNext ? lines.end() + 1 : lines.end(), {});
    const auto line = cursor.document()->findBlock(from);
    cursor.setPosition(line.position() + std::min(column, line.length() - 1));
}

void moveLines(QTextCursor& cursor, int direction)
{
    const auto lines = selectedLines(cursor);
    const auto neighbour = direction < 0 ? lines.first.previous() : lines.last.next();
    if (!neighbour.isValid())
        return;
    const int anchor = cursor.anchor() - lines.begin(), position = cursor.position() - lines.begin();
    const auto text = lines.text(), neighbourText = neighbour.text();
    const int begin = direction < 0 ? neighbour.position() : lines.begin();
    const int end = direction < 0 ? lines.end() : neighbour.position() + neighbour.length() - 1;
    replaceDocumentRange(
        cursor, begin, end, direction < 0 ? text + u'\n' + neighbourText : neighbourText + u'\n' + text);
    restoreSelection(cursor, anchor, position, direction < 0 ? begin : begin + int(neighbourText.size()) + 1);
}

void duplicateLines(QTextCursor& cursor, int direction)
{
    const auto lines = selectedLines(cursor);
    const int begin = lines.begin(), end = lines.end();
    const int anchor = cursor.anchor() - begin, position = cursor.position() - begin;
    replaceDocumentRange(cursor, end, end, u'\n' + lines.text());
    restoreSelection(cursor, anchor, position, direction < 0 ? begin : end + 1);
}

void moveToLineStart(QTextCursor& cursor, QTextCursor::MoveMode mode)
{
    const auto line = cursor.block();
    const int first = line.position() + leadingWhitespaceLength(line.text());
    cursor.setPosition(cursor.position() == first ? line.position() : first, mode);
}

} // namespace halab::app
