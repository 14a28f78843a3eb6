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

    void setError(const QString& message);
    void focusFirst();

Q_SIGNALS:
    void retryRequested();
    void homeRequested();

private:
    WrapLabel* m_errorLabel;
    QPushButton* m_retryButton;
};

} // namespace halab::app
