#pragma once

#include <QWidget>

class QPushButton;

namespace halab::app {

class WrapLabel;

/// In the picture's place: why a lab cannot run, and the ways on.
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
