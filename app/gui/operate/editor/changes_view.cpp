#include "gui/operate/editor/changes_view.h"

#include "base/text.h"
#include "cluster/design/cluster_design.h"
#include "gui/inspector/configuration/line_difference.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/operate/cluster/node_changes.h"

#include <QAbstractTextDocumentLayout>
#include <QPlainTextEdit>
#include <QTextBlock>
#include <QVBoxLayout>

#include <algorithm>

namespace halab::app {

namespace {

struct ShownLine {
    enum class Role { Heading, Context, Removed, Added };

    Role role = Role::Context;
    QString text;
};
using ShownLines = QList<ShownLine>;

void appendDifference(ShownLines& out, const QString& before, const QString& after)
{
    using enum ShownLine::Role;
    constexpr int contextLines = 1;
    const auto difference = diffLines(after, before);
    const auto lines = after.split(u'\n');
    const auto isNearChange = [&](int line) {
        return std::ranges::any_of(
                   difference.changed, [&](int changed) { return std::abs(changed - line) <= contextLines; }) ||
            std::ranges::any_of(difference.removed, [&](const auto& removed) {
                return line > removed.afterLine - contextLines && line <= removed.afterLine + contextLines;
            });
    };
    for (int line = -1, lastShown = -1; line < lines.size(); ++line) {
        if (line >= 0 && isNearChange(line) && (line + 1 < lines.size() || !lines[line].isEmpty())) {
            if (lastShown >= 0 && lastShown + 1 < line)
                out << ShownLine{Context, QStringLiteral("  …")};
            const bool isAdded = difference.changed.contains(line);
            out << ShownLine{isAdded ? Added : Context, (isAdded ? "+ " : "  ") + sanitizeLine(lines[line])};
            lastShown = line;
        }
        for (const auto& removed : difference.removed)
            for (const auto& text : removed.afterLine == line ? removed.lines : QStringList())
                out << ShownLine{Removed, QStringLiteral("− ") + sanitizeLine(text)};
    }
}

void appendFileChanges(ShownLines& out, const ChangesView::Content& content)
{
    auto changes = changesBetween(content.before, content.after);
    std::erase_if(changes, [](const NodeChange& change) { return change.file.empty(); });
    while (!changes.empty()) {
        const NodeChange first = changes.front();
        std::vector<std::string> nodes;
        std::erase_if(changes, [&](const NodeChange& change) {
            const bool isSame =
                change.file == first.file && change.before == first.before && change.after == first.after;
            if (isSame)
                nodes.push_back(change.node);
            return isSame;
        });
        out << ShownLine{ShownLine::Role::Heading,
            ChangesView::tr("%1, used by %2")
                .arg(sanitizeLine(first.file.substr(first.file.rfind('/') + 1)), sanitizeLine(joined(nodes)))};
        appendDifference(out, QString::fromStdString(first.before), QString::fromStdString(first.after));
    }
}

/// Returns the headings and the added lines, without their marks, and with an ellipsis for each gap between them.
ShownLines listAddedLines(const ShownLines& lines)
{
    using enum ShownLine::Role;
    ShownLines out;
    for (qsizetype i = 0; i < lines.size(); ++i) {
        if (lines[i].role == Added && !out.isEmpty() && out.back().role != Heading && lines[i - 1].role != Added)
            out << ShownLine{Context, QStringLiteral("…")};
        if (lines[i].role == Added || lines[i].role == Heading)
            out << (lines[i].role == Added ? ShownLine{Context, lines[i].text.mid(2)} : lines[i]);
    }
    return out;
}

void appendFlagChanges(ShownLines& out, const ChangesView::Content& content)
{
    const auto restarts = lab::findNodesToRestart(content.before, content.after);
    for (const lab::NodeSpec& node : content.after) {
        const auto old = std::ranges::find(content.before, node.name, &lab::NodeSpec::name);
        if (old == content.before.end() || old->arguments == node.arguments)
            continue;
        const auto heading = restarts.contains(node.name) ? ChangesView::tr("Flags of %1, applied by a restart")
                                                          : ChangesView::tr("Flags of %1, for its next start");
        out << ShownLine{ShownLine::Role::Heading, heading.arg(sanitizeLine(node.name))};
        appendDifference(out, QString::fromStdString(joined(old->arguments, "\n")),
            QString::fromStdString(joined(node.arguments, "\n")));
    }
}

} // namespace

ChangesView::ChangesView(QWidget* parent)
    : QWidget(parent)
    , m_heading(makePlainLabel({}, "title", this))
    , m_lines(new QPlainTextEdit(this))
{
    m_heading->setObjectName(QStringLiteral("changesHeading"));
    m_lines->setAccessibleName(tr("Changed lines"));
    m_lines->setReadOnly(true);
    m_lines->setTabChangesFocus(true);
    m_lines->setFrameShape(QFrame::NoFrame);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(16, 4, 16, 0);
    column->setSpacing(0);
    column->addWidget(m_heading);
    column->addWidget(m_lines, 1);
    connect(&Theme::instance(), &Theme::changed, this, &ChangesView::endPreview);
}

void ChangesView::setContent(Content content)
{
    m_content = std::move(content);
    display(m_content);
}

void ChangesView::fitToLines()
{
    layout()->setContentsMargins(0, 0, 0, 0);
    m_heading->setObjectName(QStringLiteral("formLinesHeading"));
    m_heading->setProperty("role", "muted");
    m_lines->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_lines->setWordWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    // The height of a plain text document is its number of lines, including wrapped ones.
    connect(m_lines->document()->documentLayout(), &QAbstractTextDocumentLayout::documentSizeChanged, this,
        [this](const QSizeF& size) {
            m_lines->setFixedHeight(int(size.height() + 1) * QFontMetrics(Theme::font()).lineSpacing());
        });
}

QString ChangesView::text() const { return m_heading->text() + u'\n' + m_lines->toPlainText(); }

void ChangesView::display(const Content& content)
{
    using enum ShownLine::Role;
    ShownLines lines;
    if (!content.note.isEmpty())
        lines << ShownLine{Heading, content.note};
    appendFileChanges(lines, content);
    appendFlagChanges(lines, content);
    if (content.isListing)
        lines = listAddedLines(lines);
    if (lines.isEmpty() && !content.after.empty())
        lines << ShownLine{Context, tr("No existing file or flag changes.")};
    m_heading->setText(content.heading);
    m_lines->clear();
    const auto& theme = Theme::instance();
    QTextCursor cursor(m_lines->document());
    for (const auto& [role, text] : lines) {
        QTextBlockFormat block;
        if (role == Added || role == Removed)
            block.setBackground(theme.soft(role == Added ? theme.colors().ok : theme.colors().alert));
        QTextCharFormat characters;
        characters.setFont(role == Heading ? Theme::font() : Theme::mono());
        characters.setForeground(role == Context ? theme.colors().muted : theme.colors().text);
        if (!cursor.atStart())
            cursor.insertBlock();
        cursor.setBlockFormat(block);
        cursor.insertText(text, characters);
    }
    m_lines->moveCursor(QTextCursor::Start);
}

} // namespace halab::app
