#include "gui/kit/widgets/controls/wheel_forwarding.h"

#include <QEvent>
#include <QWidget>

namespace halab::app {

namespace {

class WheelForwardingFilter final : public QObject {
public:
    using QObject::QObject;

protected:
    bool eventFilter(QObject* watched, QEvent* event) override
    {
        if (event->type() != QEvent::Wheel)
            return QObject::eventFilter(watched, event);
        event->ignore(); // propagates the event to the parent widget
        return true;
    }
};

} // namespace

void forwardWheelToParent(QWidget* input)
{
    input->setFocusPolicy(Qt::StrongFocus);
    input->installEventFilter(new WheelForwardingFilter(input));
}

} // namespace halab::app
