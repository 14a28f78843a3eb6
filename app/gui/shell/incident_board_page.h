#pragma once

#include "gui/learn/course/lab_info.h"

#include <QWidget>

#include <cstdint>

class QLabel;
class QPushButton;

namespace halab::app {

class IncidentBoardView;

/// The first page of a lab with incidents: its board.
class IncidentBoardPage : public QWidget {
    Q_OBJECT

public:
    explicit IncidentBoardPage(QWidget* parent);

    void showLab(const LabInfo& lab);
    void focusFirst();

Q_SIGNALS:
    /// `number` is 0 if the student leaves the choice to the lab.
    void incidentRequested(const QString& labId, std::uint64_t number);
    void backRequested();
    void themeToggleRequested();

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    LabInfo m_lab;
    QLabel* m_title;
    IncidentBoardView* m_board;
    QPushButton* m_nextButton;
};

} // namespace halab::app
