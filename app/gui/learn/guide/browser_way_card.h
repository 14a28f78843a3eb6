#pragma once

#include "exercise/guide_view.h"

#include <QFrame>

class QPushButton;

namespace halab::app {

class WrapLabel;

/// Tells the student below a step how to do it in a node's web page instead, and opens that page.
class BrowserWayCard : public QFrame {
    Q_OBJECT

public:
    explicit BrowserWayCard(QWidget* parent);

    /// Shows the step's link to a node's web page. Hides the card if the step has no link.
    void setWay(const lab::BrowserWayView& way);

private:
    void openPage();

    lab::BrowserWayView m_way;
    WrapLabel* m_text;
    QPushButton* m_openButton;
};

} // namespace halab::app
