#pragma once

// The start page: the ways to learn, design, export and present, the course by chapter, and the student's progress.

#include "gui/learn/course/lab_info.h"
#include "gui/learn/course/recommendation.h"

#include <QWidget>

class QBoxLayout;
class QComboBox;
class QFrame;
class QLabel;
class QMenu;
class QScrollArea;

namespace halab::app {

class ActionCard;
class CourseFilter;
class CourseList;
class NextExerciseCard;
class ScoreBar;
class SearchField;
class TrackCard;
class WrapLabel;

class HomePage : public QWidget {
    Q_OBJECT

public:
    explicit HomePage(QWidget* parent = nullptr);

    void setCourse(const CourseInfo& course);
    const CourseInfo& course() const { return m_course; }
    /// Reloads the student's progress and updates the page.
    void refresh();
    /// Gives the keyboard focus to the button of the suggested exercise.
    void focusFirst();
    void focusSearch();
    /// Returns the name of the selected timing preset, such as "classroom" (short waits) or "workshop" (longer waits).
    /// The preset applies to all labs.
    QString timing() const;
    /// Returns a text such as "Lab 5 of 12 on the main path" while that path is selected, or else an empty string.
    QString describePlaceOf(const LabInfo& lab) const;
    void selectTiming(const QString& timing); ///< Selects `timing` without saving it in the settings.
    /// Returns the selected difficulty level as named in lab files, or an empty string for all levels.
    QString level() const;
    /// Returns the lab IDs of the selected course track, or an empty list for the whole course.
    QStringList trackLabIds() const;
    /// Returns the closing text of the selected track if `labId` is its last open lab, otherwise an empty string.
    QString trackEndingAfter(const QString& labId) const;

    /// What a menu command acts on. At most one ID is set.
    struct Selection {
        QString labId = {}, trackId = {};
    };
    /// Returns the focused exercise, or else the selected track, or else the suggested exercise.
    Selection selection() const;
    /// Returns the menu of the Export card, for the caller to fill.
    QMenu* exportMenu() const { return m_exportMenu; }
    /// Returns the menu of Open…, to which the caller adds the saved clusters.
    QMenu* openMenu() const { return m_openMenu; }

Q_SIGNALS:
    void openRequested(const QString& labId, const QString& timing);
    void reviewRequested(const QString& labId);
    void cardsRequested();
    void continueRequested(const QString& labId); ///< Asks to resume the lab at the step where it was left.
    void incidentBoardRequested(const QString& labId);
    void themeToggleRequested();
    void buildClusterRequested();
    void openFilesRequested(); ///< Asks to open a cluster from its configuration files.
    void watchClusterRequested(); ///< Asks to watch a live cluster.
    void presentLabRequested(const QString& labId);
    /// `firstLabId` is empty to begin with the talk's title.
    void presentTrackRequested(const QString& trackId, const QString& firstLabId);
    void trackSlidesRequested(const QString& trackId);

protected:
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    QFrame* makeTopBar();
    QFrame* makeStatusBar();
    QWidget* makeCourseHeader(QWidget* parent);
    QWidget* makeEmptyState(QWidget* parent);
    void makeUseCards(QWidget* parent);
    void fillPresentMenu(QMenu& menu);
    void fillTimings();
    void updateNextCard();
    void updateProgress();
    void updateReviewCard();
    void applyFilters();
    void clearFilters();
    void applyTheme();
    void updateLayout();

    CourseInfo m_course;
    QList<LabInfo> m_labs; ///< The course's labs, in teaching order.
    QList<LabProgress> m_progress; ///< The student's progress in each lab. m_progress[i] belongs to m_labs[i].
    LabRecommendation m_suggestion;

    QLabel* m_tagline = nullptr;
    QComboBox* m_timing = nullptr;
    QScrollArea* m_scroll = nullptr;
    WrapLabel* m_courseErrorLabel = nullptr;
    NextExerciseCard* m_nextCard = nullptr;
    ActionCard* m_reviewCard = nullptr; ///< Offers the cards of finished labs, and one of their goals.
    QString m_reviewLabId;
    ActionCard* m_practiceCard = nullptr;
    QList<ActionCard*> m_useCards; ///< Design, Export and Present.
    QBoxLayout* m_usesLayout = nullptr;
    QBoxLayout* m_cardsLayout = nullptr; ///< Holds m_nextCard and m_usesLayout, side by side or stacked.
    QMenu* m_exportMenu = nullptr;
    QMenu* m_openMenu = nullptr;
    QWidget* m_courseHeader = nullptr;
    QBoxLayout* m_headerLayout = nullptr; ///< Holds the progress summary and the filters, side by side or stacked.
    QBoxLayout* m_filterLayout = nullptr; ///< Holds the filter's tabs and the search field.
    QLabel* m_heading = nullptr;
    QLabel* m_doneCountLabel = nullptr;
    QLabel* m_challengeCountLabel = nullptr;
    ScoreBar* m_scoreBar = nullptr;
    QLabel* m_pointsLabel = nullptr;
    CourseFilter* m_filter = nullptr;
    SearchField* m_search = nullptr;
    TrackCard* m_trackCard = nullptr;
    /// The note above the search results. It is shown if the search term occurs in the exercises' configuration files
    /// but not in their texts.
    WrapLabel* m_searchRemark = nullptr;
    QWidget* m_emptyState = nullptr; ///< Replaces the chapter list if no exercise matches.
    WrapLabel* m_emptyStateLabel = nullptr;
    CourseList* m_list = nullptr;
};

} // namespace halab::app
