#include "gui/workspace/panes/card_form.h"

#include "gui/kit/theme/theme.h"
#include "gui/views/topology/topology_view.h"
#include "gui/workspace/panes/card_placement.h"
#include "gui/workspace/panes/lab_panes.h"
#include "gui/workspace/panes/run_panes.h"

#include <QDialog>
#include <QEvent>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace halab::app {

CardForm::CardForm(RunPanes& run, QString node, QDialog* form)
    : QFrame(run.panes())
    , m_run(run)
    , m_node(std::move(node))
{
    setObjectName(QStringLiteral("cardForm"));
    setProperty("card", "current");
    setAccessibleName(form->windowTitle());
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSizeConstraint(QLayout::SetNoConstraint);
    column->addWidget(form);
    connect(form, &QDialog::finished, this, [this] {
        m_run.focusCanvas(); // the form has hidden itself, so Qt has moved the focus somewhere
        dismiss();
    });
    connect(run.topology(), &TopologyView::laidOut, this, &CardForm::place);
    connect(run.panes(), &LabPanes::arranged, this, &CardForm::place);
    form->show();
    show();
    raise();
    place();
    form->setFocus(Qt::OtherFocusReason);
}

void CardForm::dismiss()
{
    if (isAncestorOf(window()->focusWidget()))
        m_run.focusCanvas();
    hide();
    deleteLater();
}

bool CardForm::event(QEvent* event)
{
    if (event->type() == QEvent::LayoutRequest) // an error message has appeared
        place();
    return QFrame::event(event);
}

/// The form may reach into the pane below the picture.
void CardForm::place()
{
    constexpr int widthEm = 29, margin = 8;
    const auto& panes = *m_run.panes();
    if (!panes.showsTopology())
        return dismiss();
    const QPoint corner = m_run.topology()->mapTo(&panes, QPoint());
    const QRect area = QRect(corner, panes.rect().bottomRight()).adjusted(margin, 0, -margin, -margin);
    const int formWidth = std::min(widthEm * Theme::letter(), area.width());
    const QSize formSize(formWidth, std::max(heightForWidth(formWidth), minimumSizeHint().height()));
    setGeometry(findPlaceBesideCard(panes, *m_run.topology(), {.node = m_node, .size = formSize, .areas = {area}}));
}

} // namespace halab::app
