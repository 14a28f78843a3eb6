#pragma once

// Applies a new palette to existing widgets. The style sheet refers to colours by palette role, so a theme change
// doesn't need a new sheet, which would make Qt measure every widget again. Visible widgets are repolished immediately,
// and hidden ones when they are next shown.

#include <QObject>

class QWidget;

namespace halab::app {

class Repolisher : public QObject {
public:
    /// Repolishes all widgets. Call it after changing the application's palette.
    void repolishAll();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    static void repolish(QWidget& widget);

    bool m_isEventFilterInstalled = false;
};

} // namespace halab::app
