#include "gui/workspace/runs/variations.h"

#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/markup.h"
#include "gui/learn/guide/guide_panel.h"
#include "gui/session/lab_access.h"
#include "gui/workspace/panes/lab_panes.h"

#include <QPushButton>

#include <utility>

namespace halab::app {

Variations::Variations(const LabAccess& lab, GuidePanel& guide, LabPanes& panes)
    : QObject(&guide)
    , m_lab(lab)
    , m_guide(guide)
    , m_panes(panes)
{
    connect(&guide, &GuidePanel::sliderMoved, this, &Variations::playSliderValue);
    connect(&guide, &GuidePanel::stepShown, this, [this](int step) {
        if (std::exchange(m_shownStep, step) != step)
            close();
    });
    connect(&m_player, &VariationPlayer::played, this, &Variations::show);
    connect(&m_player, &VariationPlayer::failed, this, [this](const QString& reason) {
        close();
        Q_EMIT failed(tr("The simulation failed: %1").arg(reason));
    });
}

void Variations::playSliderValue(int step, int value)
{
    const auto snapshot = m_lab.snapshot();
    if (!snapshot)
        return;
    const auto& slider = *snapshot->guide.steps.at(std::size_t(step)).slider;
    const auto setting = sanitizeLine(slider.setting + " = " + slider.values.at(std::size_t(value)));
    m_sliderStep = step;
    m_guide.showSliderOutcome(step, tr("Playing…"));
    play(step, std::size_t(value),
        {.title = setting,
            .question = sanitizeLine(slider.description.empty() ? slider.title : slider.description),
            .backLabel = tr("Back to your lab")});
}

void Variations::playFork(int index)
{
    const auto snapshot = m_lab.snapshot();
    if (!snapshot || index < 0 || index >= int(snapshot->guide.forks.size()))
        return;
    const auto& fork = snapshot->guide.forks[std::size_t(index)];
    m_sliderStep = -1;
    play(index, std::nullopt,
        {.title = sanitizeLine(fork.title),
            .question = plainLabText(fork.description),
            .backLabel = tr("Back to the result")});
}

void Variations::play(int index, std::optional<std::size_t> value, const VariationView::Texts& texts)
{
    const auto snapshot = m_lab.snapshot();
    m_texts = texts;
    m_player.play({.labFolder = m_lab.options().labFolder,
        .timing = snapshot->timing,
        .seed = snapshot->seed,
        .index = std::size_t(index),
        .sliderValueIndex = value,
        .part = snapshot->guide.part});
}

/// Shows the result of simulating a variation of the exercise. If the student chose the variation with a slider, its
/// final state appears at once, and the slider keeps the keyboard focus. A “What if” scenario is instead played from
/// its beginning.
void Variations::show(const PlayedVariationPtr& played)
{
    if (!m_view) {
        m_view = new VariationView(&m_panes);
        connect(m_view, &VariationView::backRequested, this, &Variations::returnToGuide);
        connect(m_view, &VariationView::ended, this, &Variations::outcomeShown);
    }
    m_panes.setCover(m_view);
    if (m_sliderStep >= 0) {
        m_view->showPlayed(played, m_texts);
        return m_guide.showSliderOutcome(m_sliderStep, sanitizeText(played->summary));
    }
    m_panes.showPage(QStringLiteral("picture"));
    const QSignalBlocker blocker(m_view); // The outcome is announced when playback ends.
    m_view->showPlayed(played, m_texts);
    m_view->play();
    m_view->backButton()->setFocus(Qt::OtherFocusReason);
}

void Variations::returnToGuide()
{
    close();
    m_panes.showPage(QStringLiteral("guide"));
    m_guide.focusCurrent();
}

void Variations::close()
{
    m_player.cancel();
    m_panes.setCover(nullptr);
    m_guide.showSliderOutcome(-1, {});
}

} // namespace halab::app
