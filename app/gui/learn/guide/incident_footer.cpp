#include "gui/learn/guide/incident_footer.h"

#include "exercise/incident_report.h"
#include "gui/kit/widgets/flow_layout.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/learn/guide/pager_card.h"

#include <QPushButton>
#include <QVBoxLayout>

#include <utility>

namespace halab::app {

IncidentFooter::IncidentFooter(QWidget* parent)
    : QWidget(parent)
    , m_pager(new PagerCard(this))
    , m_playButton(new QPushButton(this))
    , m_evidenceButton(new QPushButton(tr("Point to the evidence"), this))
    , m_buttons(new QWidget(this))
{
    constexpr int gap = 6;
    m_pager->setObjectName(QStringLiteral("incidentPager"));
    auto* row = new FlowLayout(m_buttons, gap, gap);
    const auto addButton = [&](const char* name, const QString& text, void (IncidentFooter::*signal)()) {
        auto* button = new QPushButton(sanitizeLabel(text), m_buttons);
        button->setObjectName(QLatin1String(name));
        connect(button, &QPushButton::clicked, this, signal);
        row->addWidget(button);
        return button;
    };
    m_nextButton = addButton("incidentNext", tr("Next incident"), &IncidentFooter::nextIncidentRequested);
    m_nextButton->setProperty("kind", "primary");
    addButton("incidentReplay", tr("Watch what happened"), &IncidentFooter::replayRequested);
    addButton("incidentBoardButton", tr("All cases"), &IncidentFooter::boardRequested);
    connect(m_evidenceButton, &QPushButton::clicked, this, &IncidentFooter::evidenceRequested);
    m_playButton->setObjectName(QStringLiteral("incidentPlay"));
    m_playButton->setProperty("kind", "primary");
    connect(m_playButton, &QPushButton::clicked, this, &IncidentFooter::playRequested);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(14, gap, 14, gap + 2);
    column->addWidget(m_pager);
    column->addWidget(m_playButton);
    column->addWidget(m_evidenceButton);
    column->addWidget(m_buttons);
    hide();
}

void IncidentFooter::showGuide(const lab::GuideView& guide)
{
    const auto report = guide.incident && guide.ready ? guide.incident->report : nullptr;
    const bool isOpen = report && !guide.finished && !report->asksForCause;
    m_pager->setVisible(isOpen && !m_isCompact);
    m_playButton->setVisible(isOpen && m_hasButtons);
    m_evidenceButton->setVisible(report && !report->evidencePrompt.empty() && m_hasButtons);
    m_buttons->setVisible(report && guide.finished && m_hasButtons);
    setVisible(
        !m_pager->isHidden() || !m_playButton->isHidden() || !m_evidenceButton->isHidden() || !m_buttons->isHidden());
    if (!isOpen)
        return;
    m_playButton->setText(sanitizeLabel(sanitizeLine(guide.steps.front().playButtonText)));
    m_playButton->setEnabled(!guide.playing || m_playButton->hasFocus()); // disabling it would drop the focus
    showPager(*report);
}

void IncidentFooter::showPager(const lab::IncidentReport& report)
{
    const auto& latest = report.latestTry;
    const int pageCount = latest ? latest->pageCount() : 0;
    if (std::exchange(m_pageCount, pageCount) < pageCount)
        m_pager->ring();
    if (!latest)
        return m_pager->showOutage(tr("The pager during the outage"), report.firstOutage, false);
    const auto caption = isZero(latest->start) ? tr("The outage is about to begin")
        : latest->isOver                       ? tr("The pager during your drill")
                                               : tr("Outage: %1 s").arg(int(seconds(latest->length)));
    m_pager->showOutage(caption, *latest, pageCount > 0);
}

QWidget* IncidentFooter::firstControl() const
{
    for (auto* button : {m_playButton, m_nextButton})
        if (button->isVisible() && button->isEnabled())
            return button;
    return nullptr;
}

} // namespace halab::app
