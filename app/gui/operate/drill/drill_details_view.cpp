#include "gui/operate/drill/drill_details_view.h"

#include "base/text.h"
#include "drill/texts.h"
#include "explain/teaching_exercise.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/finding_card.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/operate/drill/drill_table.h"

#include <QHBoxLayout>
#include <QRegularExpression>
#include <QScrollBar>
#include <QTime>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

const QString titleRole = QStringLiteral("title"), sectionRole = QStringLiteral("section"),
              codeRole = QStringLiteral("code"), mutedRole = QStringLiteral("muted");

} // namespace

DrillDetailsView::DrillDetailsView(QWidget* parent)
    : QScrollArea(parent)
{
    setObjectName(QStringLiteral("cardList")); // reuses the focus style of card lists
    setWidgetResizable(true);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setFocusPolicy(Qt::StrongFocus);
}

void DrillDetailsView::addCause(QList<Block>& blocks, const verdict::RootCause& cause)
{
    blocks << Block{tr("Why"), sectionRole} << Block{sanitizeText(cause.explanation.text)};
    for (const auto& [location, line] : cause.locations)
        blocks << Block{
            (sanitizeLine(locationText(location)) + u'\n' + sanitizeLine(trimmed(line))).trimmed(), codeRole};
    if (cause.advice.empty())
        return;
    blocks << Block{cause.isAdviceProven() ? tr("What helps")
                      : cause.repair       ? tr("What was tried")
                                           : tr("What may help (not tried)"),
                  sectionRole}
           << Block{sanitizeText(cause.advice)};
    if (!cause.repair)
        return;
    for (const auto& lines : cause.repair->changedLines) {
        QStringList diff{sanitizeLine(locationText(lines.location))};
        for (const auto& line : lines.before)
            diff << QStringLiteral("− ") + sanitizeLine(line);
        for (const auto& line : lines.after)
            diff << QStringLiteral("+ ") + sanitizeLine(line);
        blocks << Block{diff.join(u'\n'), codeRole};
    }
    blocks << Block{sanitizeText(cause.repair->resultText)};
}

void DrillDetailsView::showFinding(
    const verdict::DeploymentDrillResult& result, std::size_t index, bool isDrillFinished)
{
    const auto& finding = result.report.findings.at(index);
    const auto& failures = finding.run.failures;
    QList<Block> blocks{
        {failures.empty() ? tr("Without any failure") : sanitizeLine(describeFailures(failures)), titleRole},
        {sanitizeText(finding.headline)}};
    if (!finding.story.empty())
        blocks << Block{tr("What happens"), sectionRole};
    for (const auto& line : finding.story) {
        const auto time = QTime(0, 0).addSecs(int(std::chrono::round<std::chrono::seconds>(line.at).count()));
        blocks << Block{sanitizeText(line.text), line.isViolation ? QStringLiteral("error") : QString(),
            time.toString(time.hour() > 0 ? QStringLiteral("h:mm:ss") : QStringLiteral("mm:ss"))};
    }
    if (finding.isUnavoidable()) {
        blocks << Block{tr("This is expected of any pair"), sectionRole}
               << Block{sanitizeText(describeExemption(finding.exemption))}
               << Block{sanitizeText(explain::formatExerciseReference(keywordOf(finding.exemption))), mutedRole};
    } else if (const auto* cause = result.causeOf(index)) {
        addCause(blocks, *cause);
        blocks << Block{sanitizeText(explain::formatExerciseReference(cause->keyword)), mutedRole};
    } else {
        blocks << Block{isDrillFinished ? tr("The drill ended before it found the cause.")
                                        : tr("The drill looks for the cause when all runs are done."),
            mutedRole};
    }
    showBlocks(std::move(blocks));
}

void DrillDetailsView::showRow(const drill::DrillRow* row)
{
    QList<Block> blocks{{row != nullptr ? sanitizeLine(row->title) : tr("The promises"), titleRole}};
    for (const auto promise : drill::promises) {
        const auto name = sanitizeLine(titleOf(promise));
        blocks << Block{row != nullptr ? tr("%1: %2").arg(name, drillCellText(row->cells.at(indexOf(promise)))) : name,
                      sectionRole}
               << Block{sanitizeText(describePromise(promise))};
    }
    showBlocks(std::move(blocks));
}

void DrillDetailsView::showDeliveries(const drill::DrillReport& report)
{
    QList<Block> blocks{{tr("Who gets what when nothing fails"), titleRole}};
    for (const auto& row : report.deliveries) {
        const bool isLost = std::ranges::any_of(row.outcomes, &drill::DeliveryOutcome::isLost);
        blocks << Block{sanitizeLine(row.title + " (" + describeRuleCount(row) + ")"), sectionRole}
               << Block{sanitizeText(describeOutcomes(row)), isLost ? QStringLiteral("error") : QString()}
               << Block{sanitizeText(drill::formatShortList(row.rules)), mutedRole};
    }
    showBlocks(std::move(blocks));
}

void DrillDetailsView::showLimits(const drill::DrillReport& report)
{
    QList<Block> blocks{{sanitizeText(report.summary)}};
    for (const auto& [heading, sentences] :
        {std::pair{tr("Not tried"), &report.notTested}, {tr("Assumed"), &report.assumptions}}) {
        if (!sentences->empty())
            blocks << Block{heading, sectionRole};
        for (const auto& sentence : *sentences)
            blocks << Block{sanitizeText(sentence), {}, QStringLiteral("–")};
    }
    showBlocks(std::move(blocks));
}

/// Shows `blocks` as the pane's paragraphs, and sets their combined text as this widget's accessible description.
void DrillDetailsView::showBlocks(QList<Block> blocks)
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
    QStringList accessibleLines;
    for (const auto& [text, role, prefix] : m_blocks) {
        auto* label = makeSelectableLabel(addBreakHints(text), body);
        label->setProperty("role", role);
        label->setFocusPolicy(Qt::NoFocus);
        if (role == titleRole || role == codeRole)
            label->setFont(role == codeRole ? Theme::mono(12.0 / 13) : Theme::font(1.2, QFont::DemiBold));
        if (role == sectionRole)
            column->addSpacing(6);
        auto* row = new QHBoxLayout;
        row->setSpacing(8);
        if (!prefix.isEmpty()) {
            auto* prefixLabel = makeLineLabel(prefix, "muted", body);
            prefixLabel->setMinimumWidth(
                prefixLabel->fontMetrics().horizontalAdvance(QString(prefix).replace(digit, QStringLiteral("0"))));
            row->addWidget(prefixLabel, 0, Qt::AlignTop);
        }
        row->addWidget(label, 1);
        column->addLayout(row);
        accessibleLines << (prefix + u' ' + text).trimmed();
    }
    column->addStretch(1);
    setWidget(body);
    verticalScrollBar()->setValue(0);
    setAccessibleDescription(accessibleLines.join(u'\n'));
}

} // namespace halab::app
