#include "gui/learn/guide/help_buttons.h"

#include "common/guide/step_results.h"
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
    m_hintButton = new QPushButton(tr("Hint"), this);
    m_hintButton->setObjectName(QStringLiteral("hint"));
    auto policy = m_hintButton->sizePolicy();
    policy.setRetainSizeWhenHidden(true);
    m_hintButton->setSizePolicy(policy);
    m_retryButton = new QPushButton(tr("Try this step again"), this); // guide texts refer to this exact label
    m_retryButton->setObjectName(QStringLiteral("again"));
    m_retryButton->setToolTip(tr("Return the lab to the start of this step"));
    m_solveButton = new QToolButton(this);
    m_solveButton->setObjectName(QStringLiteral("solve"));
    m_solveButton->setProperty("kind", "link");

    m_solveButton->setFocusPolicy(Qt::StrongFocus);
    setIncident(false);
    row->addWidget(m_hintButton);
    row->addWidget(m_retryButton);
    row->addWidget(m_solveButton);
    connect(m_retryButton, &QPushButton::clicked, this, [this] {
        if (!m_isSuspended)
            Q_EMIT retryStepRequested();
    });
    connect(m_solveButton, &QToolButton::clicked, this, [this] {
        if (!m_isSuspended)
            Q_EMIT solveClicked();
    });
    connect(m_hintButton, &QPushButton::clicked, this, [this] {
        for (std::size_t i = 0; i < m_step.hints.size() && !m_isSuspended; ++i)
            if (m_step.hints[i].available && !m_step.hints[i].shown)
                return Q_EMIT hintRequested(int(i));
    });
}

void HelpButtons::show(const lab::StepView& step, bool solving)
{
    m_step = step;
    m_isSolving = solving;
    updateButtons();
}

void HelpButtons::setIncident(bool isIncident)
{
    m_solveButton->setText(isIncident ? tr("Show me what happened") : tr("Solve it"));
    m_solveButton->setToolTip(isIncident ? QString() : tr("Watch the lab do this step for you"));
    m_retryButton->setHidden(isIncident);
}

void HelpButtons::setSuspended(bool isSuspended)
{
    if (std::exchange(m_isSuspended, isSuspended) != isSuspended)
        updateButtons();
}

void HelpButtons::updateButtons()
{
    const auto isUnused = [](const lab::HintView& hint) { return !hint.shown; };
    const auto hintsLeft = std::ranges::count_if(m_step.hints, isUnused);
    const auto next =
        std::ranges::find_if(m_step.hints, [&](const auto& hint) { return isUnused(hint) && hint.available; });
    const bool hasNext = next != m_step.hints.end();
    // Keep the hint button while it has the focus. Otherwise the next key press would activate its neighbour.
    const bool hintHasFocus = m_hintButton->hasFocus();
    m_hintButton->setVisible(hintHasFocus || !m_step.hints.empty());
    m_hintButton->setEnabled((hasNext && !m_isSuspended) || hintHasFocus);
    m_hintButton->setText(hasNext && next->cost > 0 ? tr("Hint (−%1)").arg(next->cost) : tr("Hint"));
    const bool isOffered = hasNext && next->due && !m_isSuspended && !onlyWaitsForTime(m_step);
    setLook(m_hintButton, "kind", isOffered ? QStringLiteral("primary") : QString());
    m_hintButton->setMinimumWidth(hintWidthWithCost());
    m_hintButton->setToolTip(hintsLeft > 1 ? tr("%1 hints left").arg(hintsLeft)
            : hintsLeft == 0               ? tr("There are no more hints for this step")
                                           : QString());
    const bool isBusy = m_isSolving || m_isSuspended;
    m_retryButton->setEnabled(!isBusy || m_retryButton->hasFocus());
    m_solveButton->setEnabled(!isBusy || m_solveButton->hasFocus());
}

/// Returns the width that the hint button needs when it shows the hint's cost in points. Reserving this width stops the
/// neighbouring buttons from moving.
int HelpButtons::hintWidthWithCost()
{
    constexpr int padding = 24;
    if (m_cachedHintWidth == 0 || m_cachedHintFont != m_hintButton->font()) {
        m_cachedHintFont = m_hintButton->font();
        m_cachedHintWidth = m_hintButton->fontMetrics().horizontalAdvance(tr("Hint (−%1)").arg(5)) + padding;
    }
    return m_cachedHintWidth;
}

void HelpButtons::focusSolve() { m_solveButton->setFocus(Qt::OtherFocusReason); }

QWidget* HelpButtons::firstControl() const
{
    for (QWidget* button : std::initializer_list<QWidget*>{m_hintButton, m_retryButton, m_solveButton})
        if (button->isVisible() && button->isEnabled())
            return button;
    return nullptr;
}

} // namespace halab::app
