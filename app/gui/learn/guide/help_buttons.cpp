#include "gui/learn/guide/help_buttons.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/flow_layout.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QResizeEvent>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace halab::app {

HelpButtons::HelpButtons(QWidget* parent)
    : QWidget(parent)
{
    constexpr int gap = 6;
    auto* row = new FlowLayout(this, gap, gap); // "Solve it" wraps to a new row in a narrow guide
    row->setLastAtEnd(true);
    m_hint = new QPushButton(tr("Hint"), this);
    m_hint->setObjectName(QStringLiteral("hint"));
    m_again = new QPushButton(tr("Try this step again"), this); // guide texts refer to this exact label
    m_again->setObjectName(QStringLiteral("again"));
    m_again->setToolTip(tr("Return the lab to the start of this step"));
    auto* out = new QWidget(this);
    auto* inside = new QHBoxLayout(out);
    inside->setContentsMargins(0, 0, 0, 0);
    m_price = new QLabel(out);
    m_price->setProperty("role", "muted");
    m_solve = new QToolButton(out);
    m_solve->setObjectName(QStringLiteral("solve"));
    m_solve->setProperty("kind", "link");
    m_solve->setText(tr("Solve it"));
    m_solve->setFocusPolicy(Qt::StrongFocus);
    m_solve->setToolTip(tr("Watch the lab do this step for you"));
    inside->addWidget(m_price);
    inside->addWidget(m_solve);
    row->addWidget(m_hint);
    row->addWidget(m_again);
    row->addWidget(out);
    connect(m_again, &QPushButton::clicked, this, [this] {
        if (!m_isWaiting)
            Q_EMIT againWanted();
    });
    connect(m_solve, &QToolButton::clicked, this, [this] {
        if (!m_isWaiting)
            Q_EMIT solveAsked();
    });
    connect(m_hint, &QPushButton::clicked, this, [this] {
        for (std::size_t i = 0; i < m_step.hints.size() && !m_isWaiting; ++i)
            if (m_step.hints[i].available && !m_step.hints[i].shown)
                return Q_EMIT hintWanted(int(i));
    });
}

void HelpButtons::show(const lab::StepView& step, bool solving)
{
    m_step = step;
    m_isSolving = solving;
    arrange();
}

void HelpButtons::setSteady(bool isSteady)
{
    m_isSteady = isSteady;
    arrange();
}

void HelpButtons::setWaiting(bool isWaiting)
{
    if (std::exchange(m_isWaiting, isWaiting) != isWaiting)
        arrange();
}

void HelpButtons::arrange()
{
    const auto isLeft = [](const lab::HintView& hint) { return !hint.shown; };
    const auto left = std::ranges::count_if(m_step.hints, isLeft);
    const auto next =
        std::ranges::find_if(m_step.hints, [&](const auto& hint) { return isLeft(hint) && hint.available; });
    const bool hasNext = next != m_step.hints.end();
    // Keep the hint button while it has the focus. Otherwise the next key press would activate its neighbour.
    const bool isHeld = m_hint->hasFocus();
    auto policy = m_hint->sizePolicy();
    policy.setRetainSizeWhenHidden(m_isSteady); // its neighbours keep their places in a step without hints
    m_hint->setSizePolicy(policy);
    m_hint->setVisible(left > 0 || isHeld || (m_isSteady && !m_step.hints.empty()));
    m_hint->setEnabled((hasNext && !m_isWaiting) || isHeld);
    m_hint->setText(left == 0 && !m_isSteady ? tr("No more hints")
            : hasNext && next->cost > 0      ? tr("Hint (−%1)").arg(next->cost)
                                             : tr("Hint"));
    m_hint->setMinimumWidth(m_isSteady ? widthWithPrice() : 0);
    m_hint->setToolTip(left > 1 ? tr("%1 hints left").arg(left)
            : left == 0         ? tr("There are no more hints for this step")
                                : QString());
    const bool isBusy = m_isSolving || m_isWaiting;
    m_again->setEnabled(!isBusy || m_again->hasFocus());
    m_solve->setEnabled(!isBusy || m_solve->hasFocus());
    m_price->setText(m_step.points > 0 ? tr("costs %1 points").arg(m_step.points) : QString());
    showPrice();
}

/// Returns the width of the hint button when it shows a cost. Reserving it stops the neighbours from moving.
int HelpButtons::widthWithPrice()
{
    constexpr int frame = 24;
    if (m_pricedWidth == 0 || m_pricedFont != m_hint->font()) {
        m_pricedFont = m_hint->font();
        m_pricedWidth = m_hint->fontMetrics().horizontalAdvance(tr("Hint (−%1)").arg(5)) + frame;
    }
    return m_pricedWidth;
}

/// Shows the cost only if there is space. The confirmation prompt repeats it anyway.
void HelpButtons::showPrice()
{
    constexpr int roomFrom = 66;
    m_price->setVisible(!m_isSteady && !m_isSolving && !m_price->text().isEmpty() &&
        width() >= fontMetrics().averageCharWidth() * roomFrom);
}

void HelpButtons::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    if (event->oldSize().width() != width())
        showPrice();
}

void HelpButtons::focusSolve() { m_solve->setFocus(Qt::OtherFocusReason); }

QWidget* HelpButtons::firstControl() const
{
    for (QWidget* button : std::initializer_list<QWidget*>{m_hint, m_again, m_solve})
        if (button->isVisible() && button->isEnabled())
            return button;
    return nullptr;
}

} // namespace halab::app
