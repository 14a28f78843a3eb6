#pragma once

// Code folding for YAML. A folded block shows only its first line, the head. The fold state is attached to that line,
// so it follows the line through edits.

#include <QMap>
#include <QString>
#include <QTextBlock>
#include <QTextDocument>
#include <QTextLayout>

#include <algorithm>

namespace halab::app {

/// The folds of a document: maps the line number of each folded block's first line to that line's text.
using LineFolds = QMap<int, QString>;

/// Marks a YAML block as folded (collapsed) in the editor. The mark is attached to the block's first line.
class FoldMark : public QTextBlockUserData { };

/// Returns the line's indentation. Returns -1 for a comment or an empty line, because such lines neither start nor end
/// a block.
inline int yamlLineIndent(const QString& line)
{
    const auto text = QStringView(line).trimmed();
    const bool hasContent = !text.isEmpty() && !text.startsWith(u'#');
    return hasContent ? int(line.indexOf(text.front())) : -1;
}

/// Returns true if `line` is nested under `head`. This includes list items with the same indentation as their key.
inline bool isNestedUnder(const QString& head, const QString& line)
{
    const int outer = yamlLineIndent(head), inner = yamlLineIndent(line);
    const auto isItem = [](const QString& candidate) {
        const auto text = QStringView(candidate).trimmed();
        return text == QStringLiteral("-") || text.startsWith(QStringLiteral("- "));
    };
    const bool isKey = !isItem(head) && head.section(QStringLiteral(" #"), 0, 0).trimmed().endsWith(u':');
    return outer >= 0 && (inner > outer || (inner == outer && isKey && isItem(line)));
}

inline bool canFold(const QTextBlock& head)
{
    auto line = head.next();
    while (line.isValid() && yamlLineIndent(line.text()) < 0)
        line = line.next();
    return line.isValid() && isNestedUnder(head.text(), line.text());
}

/// Returns the number of the last line nested under `head`. If nothing is nested under `head`, returns the number of
/// `head`.
inline int foldEnd(const QTextBlock& head)
{
    int last = head.blockNumber();
    for (auto line = head.next(); line.isValid(); line = line.next()) {
        if (yamlLineIndent(line.text()) < 0)
            continue;
        if (!isNestedUnder(head.text(), line.text()))
            break;
        last = line.blockNumber();
    }
    return last;
}

/// Returns the first line of the innermost foldable block that includes `line`. That can be `line` itself. Returns an
/// invalid QTextBlock if there is no such block.
inline QTextBlock foldHead(const QTextBlock& line)
{
    auto head = line;
    while (head.isValid() && !(canFold(head) && foldEnd(head) >= line.blockNumber()))
        head = head.previous();
    return head;
}

inline bool isFolded(const QTextBlock& head) { return head.userData() != nullptr; }

inline void setFolded(QTextBlock head, bool folded) { head.setUserData(folded ? new FoldMark : nullptr); }

/// Unfolds all blocks that hide `line`.
inline void unfoldAround(const QTextBlock& line)
{
    for (auto head = line.previous(); head.isValid(); head = head.previous())
        if (isFolded(head) && foldEnd(head) >= line.blockNumber())
            setFolded(head, false);
}

/// Hides folded lines and shows all others. Returns true if any line's visibility changed.
inline bool applyFoldVisibility(const QTextDocument& document)
{
    bool changed = false;
    int lastHiddenLine = -1;
    for (auto line = document.begin(); line.isValid(); line = line.next()) {
        const bool visible = line.blockNumber() > lastHiddenLine;
        if (line.isVisible() != visible) {
            line.setVisible(visible);
            line.setLineCount(visible ? std::max(1, line.layout()->lineCount()) : 0);
            changed = true;
        }
        if (!isFolded(line))
            continue;
        if (canFold(line))
            lastHiddenLine = std::max(lastHiddenLine, foldEnd(line));
        else
            setFolded(line, false); // The nested lines were deleted.
    }
    return changed;
}

inline LineFolds foldsOf(const QTextDocument& document)
{
    LineFolds out;
    for (auto line = document.begin(); line.isValid(); line = line.next())
        if (isFolded(line))
            out[line.blockNumber()] = line.text();
    return out;
}

/// Marks the saved line ranges `folds` as collapsed again in the editor's document. Skips a range if the text of its
/// first line has changed.
inline void restoreFolds(const QTextDocument& document, const LineFolds& folds)
{
    for (auto fold = folds.cbegin(); fold != folds.cend(); ++fold)
        if (const auto line = document.findBlockByNumber(fold.key()); line.isValid() && line.text() == fold.value())
            setFolded(line, true);
}

} // namespace halab::app
