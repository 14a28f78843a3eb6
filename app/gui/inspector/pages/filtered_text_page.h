#pragma once

#include "gui/session/inspector_page.h"

#include <QLineEdit>
#include <QPlainTextEdit>

namespace halab::app {

/// Base class of the inspector pages that show lines of text below a filter field.
class FilteredTextPage : public InspectorPage {
    Q_OBJECT

public:
    FilteredTextPage(const QString& accessibleName, QWidget* parent);

    void clear() override { m_filter->clear(); }

protected:
    QPlainTextEdit* textView() const { return m_text; }
    QString filter() const { return m_filter->text(); }
    /// Replaces the text, and keeps the scroll position. Does nothing if it is the same.
    void showText(const QString& text);
    static QString noMatchText() { return tr("No line matches the filter."); }

private:
    QLineEdit* m_filter;
    QPlainTextEdit* m_text;
};

} // namespace halab::app
