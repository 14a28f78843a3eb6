#include "gui/shell/home_page.h"

#include "base/i18n.h"
#include "common/progress/card_store.h"
#include "common/progress/incident_choice.h"
#include "gui/kit/widgets/controls/combo_box.h"
#include "gui/kit/widgets/score_bar.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/course/course_filter.h"
#include "gui/learn/course/course_list.h"
#include "gui/learn/course/course_search.h"
#include "gui/learn/course/next_exercise_card.h"
#include "gui/learn/course/search_field.h"
#include "gui/learn/course/text_scaling.h"
#include "gui/learn/course/track_card.h"

#include <QAbstractButton>
#include <QApplication>
#include <QBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLocale>
#include <QMenu>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QSettings>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

QString timingTitle(const QString& timing)
{
    if (timing == u"classroom")
        return HomePage::tr("Classroom timing: short waits");
    if (timing == u"workshop")
        return HomePage::tr("Workshop timing: longer waits");
    return sanitizeLine(timing);
}

} // namespace

QString HomePage::timing() const { return m_timing->currentData().toString(); }

void HomePage::selectTiming(const QString& timing)
{
    const QSignalBlocker blocker(m_timing);
    m_timing->setCurrentIndex(std::max(0, m_timing->findData(timing)));
}

QString HomePage::level() const { return m_filter->level(); }

QStringList HomePage::trackLabIds() const { return m_filter->track().labIds(); }

HomePage::Selection HomePage::selection() const
{
    if (const auto labId = m_list->focusedLabId(); !labId.isEmpty())
        return {.labId = labId};
    if (const auto track = m_filter->track(); !track.id.isEmpty())
        return {.trackId = track.id};
    return {.labId = m_labs.value(m_suggestion.labIndex).id};
}

void HomePage::fillPresentMenu(QMenu& menu)
{
    menu.clear();
    if (const auto lab = m_labs.value(m_suggestion.labIndex); !lab.id.isEmpty())
        menu.addAction(tr("Demo: %1").arg(sanitizeLabel(lab.title)), this,
            [this, id = lab.id] { Q_EMIT presentLabRequested(id); });
    menu.addSeparator();
    for (const auto& track : std::as_const(m_course.tracks))
        menu.addAction(tr("Talk: %1").arg(sanitizeLabel(track.title)), this,
            [this, id = track.id] { Q_EMIT presentTrackRequested(id, {}); });
    menu.addSeparator();
    for (const auto& track : std::as_const(m_course.tracks))
        menu.addAction(tr("Slides as PDF: %1…").arg(sanitizeLabel(track.title)), this,
            [this, id = track.id] { Q_EMIT trackSlidesRequested(id); });
}

QString HomePage::trackEndingAfter(const QString& labId) const
{
    const auto track = m_filter->track();
    const auto ids = track.labIds();
    const auto isOpen = [&](const LabInfo& lab) { // a challenge may be skipped
        return ids.contains(lab.id) && lab.id != labId && !lab.isPrologue && !LabProgress::load(lab.id).finished &&
            (!lab.isChallenge || lab.id == ids.last());
    };
    if (!ids.contains(labId) || std::ranges::any_of(m_labs, isOpen))
        return {};
    return QStringLiteral("**%1** %2").arg(tr("You have finished “%1”.").arg(track.title), track.ending);
}

void HomePage::setCourse(const CourseInfo& course)
{
    m_course = course;
    m_labs = course.labs();
    const auto errorText = course.courseFileError.isEmpty()
        ? QString()
        : tr("The exercises are not sorted into chapters, because the course file has an error:\n%1")
              .arg(course.courseFileError);
    m_courseErrorLabel->setText((errorText + u'\n' + course.ownLabsWarning).trimmed());
    m_courseErrorLabel->parentWidget()->setVisible(!m_courseErrorLabel->text().isEmpty());
    m_filter->setTracks(course.tracks);
    // New tabs would otherwise come last in the tab order.
    QWidget* previous = m_useCards.last()->findChild<QPushButton*>();
    for (const auto& tab : m_filter->tabs())
        setTabOrder(std::exchange(previous, m_filter->button(tab.id)), m_filter->button(tab.id));
    m_list->setChapters(course.chapters);
    fillTimings();
    refresh();
}

void HomePage::fillTimings()
{
    const auto selected = m_timing->count() > 0
        ? timing()
        : QSettings().value(QStringLiteral("timing"), QStringLiteral("classroom")).toString();
    QStringList timings;
    for (const auto& lab : m_labs)
        if (lab.isInCourse() || lab.timings.size() > 1) // other labs offer no choice of timing
            timings << lab.timings;
    timings.removeDuplicates();
    const QSignalBlocker blocker(m_timing);
    m_timing->clear();
    for (const auto& timing : timings)
        m_timing->addItem(timingTitle(timing), timing);
    selectTiming(selected);
    m_timing->setVisible(timings.size() > 1);
}

void HomePage::refresh()
{
    m_progress.clear();
    for (const auto& lab : m_labs)
        m_progress << LabProgress::load(lab.id);
    updateNextCard();
    updateProgress();
    updateReviewCard();
    const auto practice = m_course.practice.value(0);
    const auto solved = sanitizeLine(describeSolvedCauses(practice.id));
    m_practiceCard->setTexts(
        practice.title, solved.isEmpty() ? tr("Find and repair a fault without a guide.") : solved);
    m_practiceCard->setVisible(!practice.id.isEmpty());
    m_trackCard->setTrack(m_filter->track(), m_labs);
    applyFilters();
}

void HomePage::updateNextCard()
{
    m_suggestion = recommendLab(m_labs, m_progress, level(), LabProgress::recentUnfinishedLabId(), trackLabIds());
    const bool hasSuggestion = m_suggestion.reason != LabRecommendation::Reason::NoExercise;
    m_nextCard->setVisible(hasSuggestion);
    if (hasSuggestion)
        m_nextCard->setRecommendation(
            m_suggestion.reason, m_labs[m_suggestion.labIndex], m_progress[m_suggestion.labIndex], level());
    m_list->setProgress(m_progress, m_suggestion.labIndex);
}

void HomePage::updateReviewCard()
{
    QStringList ids;
    for (const auto& lab : std::as_const(m_labs))
        ids << lab.id;
    m_reviewLabId = chooseLabToReview(ids);
    const auto title = m_labs.value(ids.indexOf(m_reviewLabId)).title;
    m_reviewCard->setTexts(
        tr("Do you still know it?"), tr("Reach the goal of “%1” again, with other names and times.").arg(title));
    m_reviewCard->setVisible(!m_reviewLabId.isEmpty());
}

QString HomePage::describePlaceOf(const LabInfo& lab) const
{
    if (lab.isPrologue)
        return tr("Prologue");
    auto ids = trackLabIds();
    for (const auto& other : m_labs)
        if (other.isPrologue)
            ids.removeAll(other.id);
    if (!m_filter->track().isMainPath || !ids.contains(lab.id))
        return {};
    return tr("Lab %1 of %2 on the main path").arg(ids.indexOf(lab.id) + 1).arg(ids.size());
}

void HomePage::updateProgress()
{
    // Challenges are optional and counted separately, so that the exercises alone give the full score.
    int exercises = 0, challenges = 0, done = 0, solved = 0, points = 0;
    for (int i = 0; i < m_labs.size(); ++i) {
        if (!m_labs[i].isInCourse() || m_labs[i].isPrologue)
            continue;
        ++(m_labs[i].isChallenge ? challenges : exercises);
        (m_labs[i].isChallenge ? solved : done) += int(m_progress[i].finished);
        points += m_labs[i].isChallenge ? 0 : m_progress[i].displayedScore();
    }
    const auto totalPoints = exercises * LabInfo::pointsMax;
    const QLocale locale(QString::fromStdString(I18n::language())); // format numbers in the UI language
    m_doneCountLabel->setText(tr("%1 of %2 done").arg(done).arg(exercises));
    m_challengeCountLabel->setText(solved > 0 ? tr("Challenges: %1 of %2").arg(solved).arg(challenges) : QString());
    m_pointsLabel->setText(tr("%1 of %2 points").arg(locale.toString(points), locale.toString(totalPoints)));
    m_scoreBar->set(totalPoints == 0 ? 0 : double(points) / double(totalPoints), QStringLiteral("accent"));
    for (auto* widget : std::initializer_list<QWidget*>{m_doneCountLabel, m_pointsLabel, m_scoreBar})
        widget->setVisible(done > 0 || points > 0); // zeros would contradict a finished prologue
    m_courseHeader->setVisible(!m_labs.isEmpty());
    updateLayout();
}

void HomePage::applyFilters()
{
    const CourseSearch search(m_labs, m_search->text(), level());
    const auto ids = m_search->text().trimmed().isEmpty() ? trackLabIds() : QStringList(); // a search ignores the track
    const int shown = m_list->applyFilter([&](const LabInfo& lab) {
        return search.matches(lab) && (ids.isEmpty() || ids.contains(lab.id) || !lab.isInCourse());
    });
    m_searchRemark->setText(search.fallbackNote());
    m_searchRemark->setVisible(shown > 0 && !m_searchRemark->text().isEmpty());
    m_emptyStateLabel->setText(
        m_labs.isEmpty() ? tr("HA Lab found no exercises. Install it again.") : search.noResultsText());
    m_emptyState->setVisible(shown == 0);
    m_emptyState->findChild<QPushButton*>()->setVisible(!m_labs.isEmpty());
    m_list->setVisible(shown > 0);
}

void HomePage::clearFilters()
{
    m_search->clear();
    m_filter->selectWholeCourse();
    m_search->setFocus(Qt::OtherFocusReason);
}

void HomePage::focusFirst() { m_nextCard->button()->setFocus(Qt::OtherFocusReason); }

void HomePage::focusSearch()
{
    m_search->setFocus(Qt::ShortcutFocusReason);
    m_search->selectAll();
}

/// Makes Enter click the focused button, as desktop users expect. Qt does this only in dialogs.
void HomePage::keyPressEvent(QKeyEvent* event)
{
    auto* button = qobject_cast<QAbstractButton*>(QApplication::focusWidget());
    if ((event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) && button != nullptr)
        button->click();
    else
        QWidget::keyPressEvent(event);
}

void HomePage::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    updateLayout();
}

void HomePage::updateLayout()
{
    constexpr int threeColumnsWidthMin = 1180, twoColumnsWidthMin = 780, sideBySideWidthMin = 1240;
    constexpr int usesInRowWidthMin = 620;
    const bool areUsesInRow = width() >= scaledToFont(usesInRowWidthMin);
    m_usesLayout->setDirection(areUsesInRow ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    for (auto* card : std::as_const(m_useCards))
        card->setDescriptionVisible(areUsesInRow);
    m_cardsLayout->setDirection(
        width() >= scaledToFont(sideBySideWidthMin) ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_list->setColumns(width() >= scaledToFont(threeColumnsWidthMin) ? 3
            : width() >= scaledToFont(twoColumnsWidthMin)            ? 2
                                                                     : 1);
    constexpr int phoneWidthMax = 480;
    auto margins = m_scroll->widget()->layout()->contentsMargins();
    margins.setLeft(width() < scaledToFont(phoneWidthMax) ? 8 : 32);
    margins.setRight(margins.left());
    m_scroll->widget()->layout()->setContentsMargins(margins);
    const int availableWidth =
        width() - margins.left() - margins.right() - m_scroll->verticalScrollBar()->sizeHint().width();
    m_filter->setRoom(availableWidth);
    m_scoreBar->setVisible(width() >= scaledToFont(phoneWidthMax) && !m_pointsLabel->isHidden());
    m_tagline->setVisible(width() >= scaledToFont(twoColumnsWidthMin));
    m_challengeCountLabel->setVisible(
        width() >= scaledToFont(twoColumnsWidthMin) && !m_challengeCountLabel->text().isEmpty());
    const int filtersWidth = m_filter->sizeHint().width() + m_filterLayout->spacing() + m_search->sizeHint().width();
    const int progressWidth = m_headerLayout->itemAt(0)->sizeHint().width();
    m_headerLayout->setDirection(progressWidth + m_headerLayout->spacing() + filtersWidth <= availableWidth
            ? QBoxLayout::LeftToRight
            : QBoxLayout::TopToBottom);
    m_filterLayout->setDirection(filtersWidth <= availableWidth ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
}

} // namespace halab::app
