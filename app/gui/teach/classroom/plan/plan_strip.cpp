#include "gui/teach/classroom/plan/plan_strip.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/teach/classroom/class_host.h"
#include "gui/teach/classroom/plan/now_and_next.h"

#include <QHBoxLayout>
#include <QPushButton>

namespace halab::app {

PlanStrip::PlanStrip(ClassHost& classHost, QWidget* parent)
    : QFrame(parent)
    , m_classHost(classHost)
    , m_currentLabel(new WrapLabel(this))
    , m_nextLabel(makePlainLabel({}, "muted", this))
    , m_startNextButton(new QPushButton(this))
    , m_editPlanButton(new QPushButton(this))
{
    setProperty("card", "true");
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(16, 8, 10, 8);
    row->setSpacing(8);
    auto* texts = new QVBoxLayout;
    texts->setSpacing(1);
    m_currentLabel->setObjectName(QStringLiteral("planNow"));
    m_nextLabel->setObjectName(QStringLiteral("planThen"));
    texts->addWidget(m_currentLabel);
    texts->addWidget(m_nextLabel);
    m_startNextButton->setObjectName(QStringLiteral("planNext"));
    setLook(m_startNextButton, "kind", QStringLiteral("primary"));
    m_editPlanButton->setObjectName(QStringLiteral("planEdit"));
    auto* present = makePushButton(this, "presentExercise", tr("Present"));
    present->setToolTip(tr("Show the demo of this exercise on the projector"));
    connect(present, &QPushButton::clicked, this, &PlanStrip::presentRequested);
    row->addLayout(texts, 1);
    row->addWidget(present);
    row->addWidget(m_editPlanButton);
    row->addWidget(m_startNextButton);
    connect(m_startNextButton, &QPushButton::clicked, this, &PlanStrip::nextPlanItemRequested);
    connect(m_editPlanButton, &QPushButton::clicked, this, &PlanStrip::editPlanRequested);
    connect(&classHost, &ClassHost::changed, this, &PlanStrip::refresh);
    connect(&classHost, &ClassHost::planChanged, this, &PlanStrip::refresh);
}

void PlanStrip::refresh()
{
    if (!m_classHost.isOpen())
        return;
    const auto day = nowAndNext(m_classHost, QDateTime::currentDateTime());
    m_currentLabel->setText(day.now);
    setLook(m_currentLabel, "role", day.isLate ? QStringLiteral("pending") : QStringLiteral("title"));
    m_nextLabel->setText(day.next.isEmpty() ? tr("Nothing else is planned.") : day.next);
    m_startNextButton->setVisible(!day.next.isEmpty());
    m_startNextButton->setText(day.isBreakNext ? tr("Start the break") : tr("Start next exercise"));
    m_editPlanButton->setText(day.next.isEmpty() ? tr("Plan the day…") : tr("Plan…"));
}

} // namespace halab::app
