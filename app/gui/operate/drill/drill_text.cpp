#include "gui/operate/drill/drill_text.h"

#include "base/text.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/finding_card.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/operate/drill/drill_table.h"

#include <QHBoxLayout>
#include <QRegularExpression>
#include <QScrollBar>
#include <QTime>
#include <QVBoxLayout>

#include <utility>

namespace halab::app {

namespace drill_text {

const QString title = QStringLiteral("title"), section = QStringLiteral("section"), code = QStringLiteral("code"),
              muted = QStringLiteral("muted");

} // namespace drill_text

DrillText::DrillText(QWidget* parent)
    : QScrollArea(parent)
{
    setObjectName(QStringLiteral("cardList")); // reuses the focus style of card lists
    setWidgetResizable(true);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setFocusPolicy(Qt::StrongFocus);
}

void DrillText::addCause(QList<Block>& blocks, const deploy::Cause& cause)
{
    using drill_text::code, drill_text::section;
    blocks << Block{tr("Why"), section} << Block{shownText(cause.why)};
    for (const auto& [place, line] : cause.places)
        blocks << Block{(shownLine(placeText(place)) + u'\n' + shownLine(trimmed(line))).trimmed(), code};
    if (cause.helps.empty())
        return;
    blocks << Block{tr("What helps"), section} << Block{shownText(cause.helps)};
    if (!cause.repair)
        return;
    for (const auto& lines : cause.repair->lines) {
        QStringList shown{shownLine(placeText(lines.place))};
        for (const auto& line : lines.before)
            shown << QStringLiteral("− ") + shownLine(line);
        for (const auto& line : lines.after)
            shown << QStringLiteral("+ ") + shownLine(line);
        blocks << Block{shown.join(u'\n'), code};
    }
    blocks << Block{shownText(cause.repair->tried)};
}

void DrillText::showFinding(const deploy::Drilled& drilled, std::size_t index, bool isExplained)
{
    using drill_text::section;
    const auto& finding = drilled.report.findings.at(index);
    const auto& failures = finding.run.failures;
    QList<Block> blocks{{failures.empty() ? tr("Without any failure") : shownLine(textOf(failures)), drill_text::title},
        {shownText(finding.headline)}};
    if (!finding.story.empty())
        blocks << Block{tr("What happens"), section};
    for (const auto& line : finding.story) {
        const auto at = QTime(0, 0).addSecs(int(std::chrono::round<std::chrono::seconds>(line.at).count()));
        blocks << Block{shownText(line.text), line.isHarm ? QStringLiteral("error") : QString(),
            at.toString(at.hour() > 0 ? QStringLiteral("h:mm:ss") : QStringLiteral("mm:ss"))};
    }
    if (finding.isUnavoidable())
        blocks << Block{tr("No configuration can prevent this"), section} << Block{shownText(reasonOf(finding.excuse))};
    else if (const auto* cause = drilled.causeOf(index))
        addCause(blocks, *cause);
    else
        blocks << Block{isExplained ? tr("The drill ended before it found the cause.")
                                    : tr("The drill looks for the cause when all runs are done."),
            drill_text::muted};
    showBlocks(std::move(blocks));
}

void DrillText::showRow(const lab::drill::Row* row)
{
    QList<Block> blocks{{row != nullptr ? shownLine(row->title) : tr("The promises"), drill_text::title}};
    for (const auto promise : lab::drill::promises) {
        const auto name = shownLine(titleOf(promise));
        blocks << Block{row != nullptr ? tr("%1: %2").arg(name, drillCellText(row->cells.at(indexOf(promise)))) : name,
                      drill_text::section}
               << Block{shownText(meaningOf(promise))};
    }
    showBlocks(std::move(blocks));
}

void DrillText::showLimits(const lab::drill::Report& report)
{
    QList<Block> blocks{{shownText(report.summary)}};
    for (const auto& [heading, sentences] :
        {std::pair{tr("Not tried"), &report.notTried}, {tr("Assumed"), &report.assumed}}) {
        if (!sentences->empty())
            blocks << Block{heading, drill_text::section};
        for (const auto& sentence : *sentences)
            blocks << Block{shownText(sentence), {}, QStringLiteral("–")};
    }
    showBlocks(std::move(blocks));
}

/// Also sets the complete text as this widget's accessible description.
void DrillText::showBlocks(QList<Block> blocks)
{
    blocks.removeIf([](const Block& block) { return block.text.isEmpty(); });
    if (blocks == m_blocks)
        return;
    m_blocks = std::move(blocks);
    auto* body = new QWidget;
    auto* column = new QVBoxLayout(body);
    column->setContentsMargins(12, 8, 12, 8);
    column->setSpacing(5);
    static const QRegularExpression digit(QStringLiteral("[1-9]")); // measure all digits as 0 so that times align
    QStringList spoken;
    for (const auto& [text, role, mark] : m_blocks) {
        auto* label = new WrapLabel(body);
        label->setText(breakable(text));
        label->setProperty("role", role);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse);
        label->setFocusPolicy(Qt::NoFocus);
        if (role == drill_text::title || role == drill_text::code)
            label->setFont(role == drill_text::code ? Theme::mono(12.0 / 13) : Theme::font(1.2, QFont::DemiBold));
        if (role == drill_text::section)
            column->addSpacing(6);
        auto* row = new QHBoxLayout;
        row->setSpacing(8);
        if (!mark.isEmpty()) {
            auto* before = new QLabel(mark, body);
            before->setProperty("role", "muted");
            before->setMinimumWidth(
                before->fontMetrics().horizontalAdvance(QString(mark).replace(digit, QStringLiteral("0"))));
            row->addWidget(before, 0, Qt::AlignTop);
        }
        row->addWidget(label, 1);
        column->addLayout(row);
        spoken << (mark + u' ' + text).trimmed();
    }
    column->addStretch(1);
    setWidget(body);
    verticalScrollBar()->setValue(0);
    setAccessibleDescription(spoken.join(u'\n'));
}

} // namespace halab::app
