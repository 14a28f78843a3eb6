#pragma once

// Gives the widgets the colours of a new palette. The style sheet names colours by their roles, so a change of theme
// needs no new sheet, for which Qt would measure every widget of the program anew. What is seen changes at once, the
// rest when it is shown.

#include <QObject>

class QWidget;

namespace halab::app {

class Repolisher : public QObject {
public:
    /// After the application has a new palette.
    void repolishAll();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    static void repolish(QWidget& widget);

    bool m_isWatching = false;
};

} // namespace halab::app
