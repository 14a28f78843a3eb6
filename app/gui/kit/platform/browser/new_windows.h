#pragma once

#include <QObject>
#include <QPointer>
#include <QWidget>

namespace halab::app {

/// An event filter that does for new windows what a desktop's window system does and a browser does not.
///
/// Focus: Qt activates a window before its widgets are visible, and then skips from the focused field to the next one,
/// so that text typed right away would be lost. The filter restores the focus.
///
/// Size and style: it fits dialogs to the screen, even a phone's, and styles their frames to match the theme.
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
