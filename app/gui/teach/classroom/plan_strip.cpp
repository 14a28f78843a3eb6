#include "gui/teach/classroom/plan_strip.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/teach/classroom/class_desk.h"
#include "gui/teach/classroom/now_and_next.h"

#include <QHBoxLayout>
#include <QPushButton>

namespace halab::app {

PlanStrip::PlanStrip(ClassDesk& desk, QWidget* parent)
    : QFrame(parent)
    , m_desk(desk)
    , m_now(new WrapLabel(this))
    , m_then(new WrapLabel(this))
    , m_next(new QPushButton(this))
    , m_plan(new QPushButton(this))
{
    setProperty("card", "true");
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(16, 8, 10, 8);
    row->setSpacing(8);
    auto* texts = new QVBoxLayout;
    texts->setSpacing(1);
    m_now->setObjectName(QStringLiteral("planNow"));
    m_then->setObjectName(QStringLiteral("planThen"));
    m_then->setProperty("role", "muted");
    texts->addWidget(m_now);
    texts->addWidget(m_then);
    m_next->setObjectName(QStringLiteral("planNext"));
    setLook(m_next, "kind", QStringLiteral("primary"));
    m_plan->setObjectName(QStringLiteral("planEdit"));
    row->addLayout(texts, 1);
    row->addWidget(m_plan);
    row->addWidget(m_next);
    connect(m_next, &QPushButton::clicked, this, &PlanStrip::nextWanted);
    connect(m_plan, &QPushButton::clicked, this, &PlanStrip::planWanted);
    connect(&desk, &ClassDesk::changed, this, &PlanStrip::refresh);
    connect(&desk, &ClassDesk::planChanged, this, &PlanStrip::refresh);
}

void PlanStrip::refresh()
{
    if (!m_desk.isOpen())
        return;
    const auto day = nowAndNext(m_desk, QDateTime::currentDateTime());
    m_now->setText(day.now);
    setLook(m_now, "role", day.isLate ? QStringLiteral("pending") : QStringLiteral("title"));
    m_then->setText(day.next.isEmpty() ? tr("Nothing else is planned.") : day.next);
    m_next->setVisible(!day.next.isEmpty());
    m_next->setText(day.isBreakNext ? tr("Start the break") : tr("Start next exercise"));
    m_plan->setText(day.next.isEmpty() ? tr("Plan the day…") : tr("Plan…"));
}

} // namespace halab::app
