#pragma once

#include <QObject>
#include <QPointer>
#include <QWidget>

namespace halab::app {

/// An event filter that sets up new windows in the browser, as a desktop's window system would. It fits dialogs to the
/// screen, even a phone's, and styles their frames to match the theme. It also restores a new window's initial focus.
/// Qt activates a window before its widgets are visible, and so skips from the focused field to the next. Text typed
/// right away would be lost.
class NewWindowFilter : public QObject {
    Q_OBJECT

public:
    using QObject::QObject;

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    /// The widget to focus again once its window is shown.
    QPointer<QWidget> m_initialFocus;
};

} // namespace halab::app
