#pragma once

#include "common/progress/incident_board.h"

#include <QFrame>

class QLabel;
class QPushButton;
class QScrollArea;

namespace halab::app {

/// Draws an IncidentBoard. Each tile is a button.
class IncidentBoardView : public QFrame {
    Q_OBJECT

public:
    explicit IncidentBoardView(QWidget* parent);

    /// Adds a button beside the heading.
    QPushButton* addButton(const char* name, const QString& text);
    void showBoard(const IncidentBoard& board);

Q_SIGNALS:
    void tileChosen(std::size_t caseIndex);

private:
    QLayout* m_headingRow = nullptr;
    QLabel* m_heading;
    QScrollArea* m_scroll;
};

} // namespace halab::app
