#pragma once

// The start page: the suggested next exercise, the course by chapter, and the student's progress.

#include "gui/learn/course/lab_info.h"
#include "gui/learn/course/what_next.h"

#include <QWidget>

class QBoxLayout;
class QComboBox;
class QFrame;
class QLabel;
class QPushButton;
class QScrollArea;

namespace halab::app {

class CourseList;
class FirstSteps;
class NextCard;
class OwnClusterCard;
class ScoreBar;
class SearchField;
class TabStrip;
class WayChoice;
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
    /// Returns the selected timing, which applies to all labs.
    QString timing() const;
    void showTiming(const QString& timing); ///< Selects `timing` without saving it in the settings.
    /// Returns the selected difficulty level as named in lab files, or an empty string for all levels.
    QString level() const;
    /// Returns the lab IDs of the selected course track, or an empty list for the whole course.
    QStringList way() const;

Q_SIGNALS:
    void openWanted(const QString& labId, const QString& timing);
    void continueWanted(const QString& labId); ///< Asks to resume the lab at the step where it was left.
    void themeWanted();
    void clusterWanted();
    void filesWanted(); ///< Asks to open a cluster from its configuration files.
    void runningWanted(); ///< Asks to watch a live cluster.

protected:
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    QFrame* makeTopBar();
    QFrame* makeStatusBar();
    QWidget* makeHead(QWidget* parent);
    QWidget* makeNothing(QWidget* parent);
    void fillTimings();
    void showNext();
    void showProgress();
    void search();
    void showAll();
    void dress();
    void arrange();

    CourseInfo m_course;
    QList<LabInfo> m_labs; ///< in teaching order
    QList<LabProgress> m_progress; ///< Parallel to m_labs.
    WhatNext m_next;

    QLabel* m_about = nullptr;
    QComboBox* m_timing = nullptr;
    QScrollArea* m_scroll = nullptr;
    WrapLabel* m_mistake = nullptr;
    NextCard* m_card = nullptr;
    OwnClusterCard* m_ownCluster = nullptr;
    QBoxLayout* m_top = nullptr; ///< Holds the two cards, side by side or stacked.
    FirstSteps* m_firstSteps = nullptr;
    QWidget* m_headBox = nullptr;
    QBoxLayout* m_head = nullptr; ///< Holds the progress summary and the filters, side by side or stacked.
    QBoxLayout* m_tools = nullptr; ///< Holds the level tabs and the search field.
    QLabel* m_heading = nullptr;
    QLabel* m_done = nullptr;
    QLabel* m_challenges = nullptr;
    ScoreBar* m_bar = nullptr;
    QLabel* m_points = nullptr;
    TabStrip* m_levels = nullptr;
    SearchField* m_search = nullptr;
    WayChoice* m_ways = nullptr; ///< Either a track or a level can be selected, never both.
    WrapLabel* m_found = nullptr; ///< Says where the search matched, if not in the exercises' texts.
    QWidget* m_nothing = nullptr; ///< Replaces the chapter list if no exercise matches.
    WrapLabel* m_nothingText = nullptr;
    CourseList* m_list = nullptr;
};

} // namespace halab::app
