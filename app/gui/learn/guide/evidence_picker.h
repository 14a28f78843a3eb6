#pragma once

#include "exercise/incident_report.h"

#include <QFrame>

class QLabel;
class QLineEdit;
class QListWidget;
class QPushButton;

namespace halab::app {

/// Lets the student search the lines of an incident's servers, and point to the one that shows the cause.
class EvidencePicker : public QFrame {
    Q_OBJECT

public:
    EvidencePicker(lab::EvidenceLines lines, QWidget* parent);

Q_SIGNALS:
    void lineChosen(const QString& line);
    void closeRequested();

private:
    void showMatches();
    void showSelection();

    lab::EvidenceLines m_lines;
    QLineEdit* m_filter;
    QListWidget* m_list;
    QLabel* m_selection;
    QPushButton* m_chooseButton;
};

} // namespace halab::app
