#pragma once

#include <QCheckBox>

namespace halab::app {

/// A check box whose box can be seen on a light and on a dark ground.
class CheckBox : public QCheckBox {
    Q_OBJECT

public:
    using QCheckBox::QCheckBox;

protected:
    void paintEvent(QPaintEvent* event) override;
};

} // namespace halab::app
