#pragma once

#include <QObject>
#include <QPointer>
#include <QWidget>

namespace halab::app {

/// What a window system does for a window that opens, and a browser does not.
///
/// The keyboard: Qt activates a window here before anything in it can be seen, and then passes over the field that was
/// chosen to the one after it. A name that is typed at once would be lost.
/// The size: a dialog fits the screen, also that of a phone. Its frame looks like the window.
class NewWindows : public QObject {
    Q_OBJECT

public:
    using QObject::QObject;

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    QPointer<QWidget> m_chosen;
};

} // namespace halab::app
