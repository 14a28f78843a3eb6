#include "gui/learn/guide/incident_debrief_view.h"

#include "base/text.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/term_label.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/learn/guide/card_panels.h"
#include "gui/learn/guide/command_card.h"
#include "lab/words/incident_words.h"

#include <QVBoxLayout>

namespace halab::app {

IncidentDebriefView::IncidentDebriefView(const lab::IncidentReport& report, QWidget* parent)
    : QWidget(parent)
    , m_column(new QVBoxLayout(this))
{
    m_column->setContentsMargins(0, 0, 0, 0);
    m_column->setSpacing(8);
    auto* heading = makePlainLabel(sanitizeLine(report.heading), "", this);
    heading->setObjectName(QStringLiteral("incidentHeading"));
    heading->setFont(Theme::font(1.5, QFont::Bold));
    if (report.outcome == lab::IncidentReport::Outcome::Solved)
        heading->setProperty("role", "ok");
    m_column->addWidget(heading);
    addText(report.answerVerdict);
    for (const auto& fault : report.faults)
        addText(fault.explanation);
    const bool isSame = lab::isSameRepair(report);
    addRepair(isSame ? tr("YOUR REPAIR, WHICH IS ALSO OURS") : tr("YOUR REPAIR"), report.ownRepair);
    if (!isSame)
        addRepair(tr("OUR REPAIR"), report.labRepair);
    for (const auto& fault : report.faults) {
        if (report.faults.size() > 1)
            m_column->addWidget(makePlainLabel(sanitizeLine(fault.title), "section", this));
        addProof(fault);
    }
}

void IncidentDebriefView::addText(const std::string& markdown)
{
    if (markdown.empty())
        return;
    auto* label = new TermLabel(this);
    label->setFont(Theme::font(1.05));
    label->showText(markdown, {});
    m_column->addWidget(label);
}

void IncidentDebriefView::addRepair(const QString& title, const lab::RepairSummary& repair)
{
    if (repair.isEmpty())
        return;
    m_column->addWidget(makePlainLabel(title, "section", this));
    if (!repair.hunks.empty())
        m_column->addWidget(makeChangePanel(lab::listRepairLines(repair), this));
    if (!repair.commands.empty())
        m_column->addWidget(makePlainLabel(sanitizeLine(joined(repair.commands)), "", this));
}

void IncidentDebriefView::addProof(const lab::IncidentFault& fault)
{
    auto* card = new CommandCard({.name = QStringLiteral("incidentProof"),
                                     .title = tr("How to prove it"),
                                     .introduction = tr("A lab with real sockets answers this command:"),
                                     .isInitiallyOpen = true},
        this);
    const auto before = QString::fromStdString(fault.proofOutput), after = QString::fromStdString(fault.repairedOutput);
    const auto look = after.isEmpty()
        ? tr("It prints `%1` only while the cause is there.").arg(before)
        : tr("With the cause, it prints `%1`. After our repair, it prints `%2`.").arg(before, after);
    m_column->addWidget(card);
    card->show(fault.proofCommand, look.toStdString());
    addText(lab::describeWarning(fault));
}

} // namespace halab::app
