#include "gui/learn/course/next_exercise_card.h"

#include "gui/kit/widgets/widget_factories.h"
#include "gui/learn/course/cluster_thumbnail.h"
#include "gui/learn/course/text_scaling.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace halab::app {

namespace {

QString recommendationReasonText(LabRecommendation::Reason reason, const QString& level)
{
    switch (reason) {
    case LabRecommendation::Reason::FirstExercise:
        return NextExerciseCard::tr("Learn by doing. Start here");
    case LabRecommendation::Reason::Resume:
        return NextExerciseCard::tr("Not finished yet");
    case LabRecommendation::Reason::NextUnfinished:
        return NextExerciseCard::tr("Next in the course");
    case LabRecommendation::Reason::BeyondSelection:
        return level.isEmpty()
            ? NextExerciseCard::tr("You have finished the exercises that you chose. Next in the course")
            : NextExerciseCard::tr("All exercises for the level “%1” are done. Next in the course")
                  .arg(levelName(level));
    case LabRecommendation::Reason::ImproveScore:
        return NextExerciseCard::tr("All exercises are done. You have the fewest points in this one");
    case LabRecommendation::Reason::NoExercise:
        break;
    }
    return {};
}

QString recommendationDescription(LabRecommendation::Reason reason, const LabInfo& lab, const LabProgress& progress)
{
    if (reason != LabRecommendation::Reason::Resume)
        return lab.summary;
    const auto resumeHint = progress.hasSavedRun
        ? NextExerciseCard::tr("The lab replays the steps that you have finished. Then you continue from there.")
        : NextExerciseCard::tr("The exercise starts again. You keep your best score.");
    return progress.step.isEmpty()
        ? resumeHint
        : NextExerciseCard::tr("You stopped at “%1”.").arg(progress.step) + u' ' + resumeHint;
}

} // namespace

NextExerciseCard::NextExerciseCard(QWidget* parent)
    : QFrame(parent)
    , m_thumbnail(new ClusterThumbnail(this))
    , m_contentLayout(new QHBoxLayout)
    , m_reasonLabel(makePlainLabel({}, "muted", this))
    , m_title(new WrapLabel(this))
    , m_description(makePlainLabel({}, "muted", this))
    , m_levelBadge(new QLabel(this))
    , m_durationAndPointsLabel(new QLabel(this))
    , m_button(new QPushButton(this))
{
    setProperty("card", "current");
    auto* outerLayout = new QHBoxLayout(this);
    outerLayout->setContentsMargins(0, 0, 0, 0);
    outerLayout->setSpacing(0);
    outerLayout->addWidget(m_thumbnail);
    auto* texts = new QVBoxLayout;
    texts->setSpacing(3);
    m_durationAndPointsLabel->setProperty("role", "muted");
    auto* facts = new QHBoxLayout;
    facts->setSpacing(10);
    facts->addWidget(m_levelBadge);
    facts->addWidget(m_durationAndPointsLabel, 1);
    texts->addStretch(1);
    texts->addWidget(m_reasonLabel);
    texts->addWidget(m_title);
    texts->addWidget(m_description);
    texts->addSpacing(4);
    texts->addLayout(facts);
    texts->addStretch(1);
    m_contentLayout->setContentsMargins(22, 14, 22, 14);
    m_contentLayout->setSpacing(16);
    m_contentLayout->addLayout(texts, 1);
    m_contentLayout->addWidget(m_button, 0, Qt::AlignVCenter);
    outerLayout->addLayout(m_contentLayout, 1);
    m_button->setObjectName(QStringLiteral("continue"));
    m_button->setProperty("kind", "primary");
    connect(m_button, &QPushButton::clicked, this, [this] {
        if (m_resumesSavedRun)
            Q_EMIT resumeRequested();
        else
            Q_EMIT openRequested();
    });
    connect(&Theme::instance(), &Theme::changed, this, &NextExerciseCard::applyTheme);
    applyTheme();
}

void NextExerciseCard::applyTheme()
{
    const auto& colors = Theme::instance().colors();
    m_title->setFont(Theme::font(1.3, QFont::DemiBold));
    m_levelBadge->setFont(Theme::font(11.0 / 13, QFont::DemiBold));
    m_levelBadge->setStyleSheet(QStringLiteral("color:%1; background:%2; border-radius:5px; padding:2px 8px;")
                                    .arg(colors.accentText.name(), colors.accentSoft.name()));
    m_button->setStyleSheet(QStringLiteral("min-height:%1px; min-width:%2px;")
                                .arg(Theme::target(scaledToFont(30)))
                                .arg(scaledToFont(58))); // excluding padding and border
    updateLayout();
}

void NextExerciseCard::updateLayout()
{
    constexpr int thumbnailWidth = 252, showThumbnailWidthMin = 640, sideBySideWidthMin = 420;
    m_thumbnail->setFixedWidth(scaledToFont(thumbnailWidth));
    m_thumbnail->setVisible(width() >= scaledToFont(showThumbnailWidthMin));
    m_contentLayout->setDirection(
        width() >= scaledToFont(sideBySideWidthMin) ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
}

/// Returns the card's minimum size. The height is set here because setMinimumHeight() would override the larger height
/// that the texts need on a phone. The width is 1 pixel, so that the card can get narrow enough to hide its thumbnail.
QSize NextExerciseCard::minimumSizeHint() const
{
    constexpr int heightMin = 136;
    return {1, std::max(QFrame::minimumSizeHint().height(), scaledToFont(heightMin))};
}

void NextExerciseCard::resizeEvent(QResizeEvent* event)
{
    QFrame::resizeEvent(event);
    updateLayout();
}

void NextExerciseCard::setRecommendation(
    LabRecommendation::Reason reason, const LabInfo& lab, const LabProgress& progress, const QString& level)
{
    if (progress.hasSavedRun && !progress.finished)
        reason = LabRecommendation::Reason::Resume;
    m_thumbnail->setLab(lab);
    m_reasonLabel->setText(recommendationReasonText(reason, level));
    m_title->setText(QStringLiteral("%1  %2").arg(lab.numberLabel(), lab.title));
    m_description->setText(recommendationDescription(reason, lab, progress));
    m_description->setVisible(!m_description->text().isEmpty());
    m_levelBadge->setText(levelName(lab.level));
    const auto points = progress.score > 0
        ? tr("%1 of %2 points").arg(progress.displayedScore()).arg(LabInfo::pointsMax)
        : tr("%1 points").arg(LabInfo::pointsMax);
    m_durationAndPointsLabel->setText(tr("%1 min").arg(lab.minutes) + QStringLiteral("   ") + points);
    m_resumesSavedRun = reason == LabRecommendation::Reason::Resume && progress.hasSavedRun;
    m_button->setText(m_resumesSavedRun                         ? tr("Continue")
            : reason == LabRecommendation::Reason::Resume       ? tr("Start over")
            : reason == LabRecommendation::Reason::ImproveScore ? tr("Play again")
                                                                : tr("Start"));
    m_button->setAccessibleDescription(m_reasonLabel->text() + QStringLiteral(": ") + lab.title);
}

} // namespace halab::app
