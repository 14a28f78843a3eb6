#pragma once

// The start page: what to do now, the course by chapters, how far the student has come.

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
    /// Reads the student's progress again.
    void refresh();
    /// Puts the keyboard where one would begin.
    void focusFirst();
    void focusSearch();
    /// The timing that was chosen here for all labs.
    QString timing() const;
    void showTiming(const QString& timing); ///< as the one that is chosen, which is not remembered
    /// The level that was chosen here, as labs' files name it; empty for all.
    QString level() const;
    /// The ids of the labs of the way that was chosen here; empty for the whole course.
    QStringList way() const;

Q_SIGNALS:
    void openWanted(const QString& labId, const QString& timing);
    void continueWanted(const QString& labId); ///< at the step that was left
    void themeWanted();
    void clusterWanted(); ///< to build one of one's own
    void filesWanted(); ///< to open one that files describe
    void runningWanted(); ///< to watch one that runs somewhere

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
    QList<LabProgress> m_progress; ///< one a lab
    WhatNext m_next;

    QLabel* m_about = nullptr; ///< the program in a line
    QComboBox* m_timing = nullptr;
    QScrollArea* m_scroll = nullptr;
    WrapLabel* m_mistake = nullptr;
    NextCard* m_card = nullptr;
    OwnClusterCard* m_ownCluster = nullptr;
    QBoxLayout* m_top = nullptr; ///< the two beside or below each other
    FirstSteps* m_firstSteps = nullptr;
    QWidget* m_headBox = nullptr;
    QBoxLayout* m_head = nullptr; ///< progress, and the tools beside or below it
    QBoxLayout* m_tools = nullptr; ///< levels and search
    QLabel* m_heading = nullptr;
    QLabel* m_done = nullptr;
    QLabel* m_challenges = nullptr;
    ScoreBar* m_bar = nullptr;
    QLabel* m_points = nullptr;
    TabStrip* m_levels = nullptr;
    SearchField* m_search = nullptr;
    WayChoice* m_ways = nullptr; ///< a way or a level is chosen, never both
    WrapLabel* m_found = nullptr; ///< where the search found what it shows, if not in the texts
    QWidget* m_nothing = nullptr; ///< in place of the chapters
    WrapLabel* m_nothingText = nullptr;
    CourseList* m_list = nullptr;
};

} // namespace halab::app
