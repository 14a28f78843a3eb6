#pragma once

#include <QWidget>

class QPushButton;

namespace halab::app {

class WrapLabel;

/// Replaces the topology view if a lab cannot run. Shows the error, with buttons to retry or return to the start page.
class FailurePage : public QWidget {
    Q_OBJECT

public:
    explicit FailurePage(QWidget* parent);

    void tell(const QString& why);
    void focusFirst();

Q_SIGNALS:
    void againWanted();
    void homeWanted();

private:
    WrapLabel* m_text;
    QPushButton* m_again;
};

} // namespace halab::app
