#include "gui/shell/lab_ending.h"

#include "gui/learn/report/takeaway_view.h"
#include "gui/workspace/panes/lab_panes.h"

#include <QPushButton>
#include <QScrollArea>
#include <QVBoxLayout>

#include <utility>

namespace halab::app {

LabEnding::LabEnding(LabPanes& panes)
    : QObject(&panes)
    , m_panes(panes)
{
}

void LabEnding::setCard(const std::optional<TakeawayCard>& card)
{
    setResultShown(false);
    delete m_page;
    if (!card)
        return;
    auto* content = new QWidget;
    auto* column = new QVBoxLayout(content);
    column->setContentsMargins(16, 16, 16, 12);
    column->addWidget(new TakeawayView(*card, tr("WHAT YOU SHOWED"), content));
    auto* button = new QPushButton(tr("Show the cluster"), content);
    button->setObjectName(QStringLiteral("closeCard"));
    connect(button, &QPushButton::clicked, this, &LabEnding::close);
    column->addWidget(button, 0, Qt::AlignLeft);
    column->addStretch(1);
    m_page = new QScrollArea(&m_panes);
    m_page->setAccessibleName(tr("The card of this lab"));
    m_page->setFrameShape(QFrame::NoFrame);
    m_page->setWidgetResizable(true);
    m_page->setWidget(content);
    m_page->hide();
}

void LabEnding::setResultShown(bool isShown)
{
    if (!hasCard() || std::exchange(m_isResultShown, isShown) == isShown)
        return;
    if (isShown)
        m_panes.setCover(m_page);
    else
        close();
}

void LabEnding::close()
{
    if (hasCard() && !m_page->isHidden())
        m_panes.setCover(nullptr);
}

} // namespace halab::app
