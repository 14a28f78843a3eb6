#pragma once

// Blocks of a YAML file that are folded: of their lines only the first is seen. The mark is kept with that line, so it
// stays where it belongs while the text around it changes.

#include <QMap>
#include <QString>
#include <QTextBlock>
#include <QTextDocument>
#include <QTextLayout>

#include <algorithm>

namespace halab::app {

/// Of a document, by the number of the first line: its text.
using LineFolds = QMap<int, QString>;

class FoldMark : public QTextBlockUserData { };

/// Where a line's text begins; −1 for a comment or an empty line, which belong to what is around them.
inline int yamlColumn(const QString& line)
{
    const auto text = QStringView(line).trimmed();
    const bool isWritten = !text.isEmpty() && !text.startsWith(u'#');
    return isWritten ? int(line.indexOf(text.front())) : -1;
}

/// Also a list that stands as far left as its key.
inline bool isBelow(const QString& head, const QString& line)
{
    const int outer = yamlColumn(head), inner = yamlColumn(line);
    const auto isItem = [](const QString& one) {
        const auto text = QStringView(one).trimmed();
        return text == QStringLiteral("-") || text.startsWith(QStringLiteral("- "));
    };
    const bool isKey = !isItem(head) && head.section(QStringLiteral(" #"), 0, 0).trimmed().endsWith(u':');
    return outer >= 0 && (inner > outer || (inner == outer && isKey && isItem(line)));
}

inline bool canFold(const QTextBlock& head)
{
    auto line = head.next();
    while (line.isValid() && yamlColumn(line.text()) < 0)
        line = line.next();
    return line.isValid() && isBelow(head.text(), line.text());
}

/// The last line of the block that `head` begins; its own number where it begins none.
inline int foldEnd(const QTextBlock& head)
{
    int last = head.blockNumber();
    for (auto line = head.next(); line.isValid(); line = line.next()) {
        if (yamlColumn(line.text()) < 0)
            continue;
        if (!isBelow(head.text(), line.text()))
            break;
        last = line.blockNumber();
    }
    return last;
}

/// The first line of the innermost block around a line; the line itself where it begins one. Invalid: there is none.
inline QTextBlock foldHead(const QTextBlock& line)
{
    auto head = line;
    while (head.isValid() && !(canFold(head) && foldEnd(head) >= line.blockNumber()))
        head = head.previous();
    return head;
}

inline bool isFolded(const QTextBlock& head) { return head.userData() != nullptr; }

inline void setFolded(QTextBlock head, bool folded) { head.setUserData(folded ? new FoldMark : nullptr); }

/// Opens all in which a line is hidden.
inline void unfoldAround(const QTextBlock& line)
{
    for (auto head = line.previous(); head.isValid(); head = head.previous())
        if (isFolded(head) && foldEnd(head) >= line.blockNumber())
            setFolded(head, false);
}

/// Hides what is folded, and shows all else. False: as it was.
inline bool hideFolded(const QTextDocument& document)
{
    bool isOther = false;
    int hiddenTo = -1;
    for (auto line = document.begin(); line.isValid(); line = line.next()) {
        const bool isSeen = line.blockNumber() > hiddenTo;
        if (line.isVisible() != isSeen) {
            line.setVisible(isSeen);
            line.setLineCount(isSeen ? std::max(1, line.layout()->lineCount()) : 0);
            isOther = true;
        }
        if (!isFolded(line))
            continue;
        if (canFold(line))
            hiddenTo = std::max(hiddenTo, foldEnd(line));
        else
            setFolded(line, false); // its lines have gone
    }
    return isOther;
}

inline LineFolds foldsOf(const QTextDocument& document)
{
    LineFolds out;
    for (auto line = document.begin(); line.isValid(); line = line.next())
        if (isFolded(line))
            out[line.blockNumber()] = line.text();
    return out;
}

/// Where the lines are still the same.
inline void markFolds(const QTextDocument& document, const LineFolds& folds)
{
    for (auto fold = folds.cbegin(); fold != folds.cend(); ++fold)
        if (const auto line = document.findBlockByNumber(fold.key()); line.isValid() && line.text() == fold.value())
            setFolded(line, true);
}

} // namespace halab::app
