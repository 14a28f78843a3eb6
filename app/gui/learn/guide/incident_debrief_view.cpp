#include "gui/learn/guide/incident_debrief_view.h"

#include "base/text.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/term_label.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/guide/command_card.h"
#include "gui/learn/guide/pager_card.h"
#include "lab/words/incident_words.h"

#include <QFrame>
#include <QHBoxLayout>
#include <QPainter>
#include <QPushButton>
#include <QVBoxLayout>

namespace halab::app {

namespace {

/// A removed or added line of a repair. Its sign says the same as its colour.
class RepairLineLabel : public WrapLabel {
public:
    RepairLineLabel(const std::string& line, bool isAdded, QWidget* parent)
        : WrapLabel(parent)
        , m_isAdded(isAdded)
    {
        setFont(Theme::mono(0.95));
        setText(addCodeBreakHints(sanitizeLine((isAdded ? "+ " : "- ") + line)));
    }

protected:
    void paintEvent(QPaintEvent* event) override
    {
        const auto& theme = Theme::instance();
        QPainter(this).fillRect(rect(), theme.soft(m_isAdded ? theme.colors().ok : theme.colors().alert));
        WrapLabel::paintEvent(event);
    }

private:
    bool m_isAdded;
};

} // namespace

IncidentDebriefView::IncidentDebriefView(const lab::IncidentReport& report, QWidget* parent)
    : QWidget(parent)
    , m_column(new QVBoxLayout(this))
{
    m_column->setContentsMargins(0, 0, 0, 0);
    m_column->setSpacing(8);
    auto* heading = new WrapLabel(this);
    heading->setObjectName(QStringLiteral("incidentHeading"));
    heading->setFont(Theme::font(1.5, QFont::Bold));
    heading->setText(sanitizeLine(report.heading));
    if (report.outcome == lab::IncidentReport::Outcome::Solved)
        heading->setProperty("role", "ok");
    m_column->addWidget(heading);
    addText(report.answerVerdict);
    addPagers(report);
    for (const auto& fault : report.faults)
        addText(fault.explanation);
    addRepairs(report);
    for (const auto& fault : report.faults)
        addProof(fault);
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

void IncidentDebriefView::addSectionTitle(const QString& title)
{
    auto* label = makePlainLabel(title, "section", this);
    m_column->addWidget(label);
}

void IncidentDebriefView::addPagers(const lab::IncidentReport& report)
{
    auto* row = new QHBoxLayout;
    row->setSpacing(4);
    m_column->addLayout(row);
    auto* before = new PagerCard(this);
    before->setObjectName(QStringLiteral("pagerBefore"));
    before->showOutage(tr("Before"), report.firstOutage, false);
    row->addWidget(before, 1);
    if (!report.latestTry || report.outcome == lab::IncidentReport::Outcome::GivenUp)
        return;
    auto* after = new PagerCard(this);
    after->setObjectName(QStringLiteral("pagerAfter"));
    after->showOutage(tr("After your repair"), *report.latestTry, true);
    row->addWidget(after, 1);
}

void IncidentDebriefView::addRepairs(const lab::IncidentReport& report)
{
    if (report.ownRepair.isEmpty()) {
        addSectionTitle(tr("OUR REPAIR"));
        addRepairBox(report.labRepair, "labRepair");
        return;
    }
    addSectionTitle(lab::isSameRepair(report) ? tr("YOUR REPAIR, WHICH IS ALSO OURS") : tr("YOUR REPAIR"));
    addRepairBox(report.ownRepair, "ownRepair");
    if (lab::isSameRepair(report))
        return;
    auto* showOurs = new QPushButton(tr("Show our repair"), this);
    showOurs->setObjectName(QStringLiteral("showLabRepair"));
    showOurs->setProperty("kind", "link");
    m_column->addWidget(showOurs, 0, Qt::AlignLeft);
    auto* ours = addRepairBox(report.labRepair, "labRepair");
    ours->hide();
    connect(showOurs, &QPushButton::clicked, ours, [ours] { ours->setHidden(!ours->isHidden()); });
}

QWidget* IncidentDebriefView::addRepairBox(const lab::RepairSummary& repair, const char* name)
{
    auto* box = new QFrame(this);
    box->setObjectName(QLatin1String(name));
    box->setProperty("card", "true");
    auto* lines = new QVBoxLayout(box);
    lines->setContentsMargins(12, 8, 12, 8);
    lines->setSpacing(1);
    for (const auto& hunk : repair.hunks) {
        lines->addWidget(makePlainLabel(sanitizeLine(lab::describeHunkPlace(hunk)), "muted", box));
        for (const auto& line : hunk.removed)
            lines->addWidget(new RepairLineLabel(line, false, box));
        for (const auto& line : hunk.added)
            lines->addWidget(new RepairLineLabel(line, true, box));
    }
    if (!repair.commands.empty())
        lines->addWidget(makePlainLabel(sanitizeLine(joined(repair.commands)), "muted", box));
    m_column->addWidget(box);
    return box;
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
