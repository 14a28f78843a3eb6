#pragma once

#include "exercise/exercise.h"

#include <QWidget>

#include <vector>

class QPlainTextEdit;

namespace halab::app {

class WrapLabel;

/// The page "Changes" of the bottom pane. It shows the lines and flags that an edit of the cluster changes.
class ChangesView : public QWidget {
    Q_OBJECT

public:
    struct Content {
        QString heading;
        QString note = {};
        std::vector<lab::NodeSpec> before = {}, after = {};
        bool isListing = false; ///< True to show only the added lines, without the marks of a difference.
    };

    explicit ChangesView(QWidget* parent);

    void setContent(Content content);
    /// Shows `content` until endPreview() brings the previous content back.
    void showPreview(const Content& content) { display(content); }
    void endPreview() { display(m_content); }
    QString text() const;
    /// Makes the view as high as its lines, for use inside a form.
    void fitToLines();

private:
    void display(const Content& content);

    Content m_content;
    WrapLabel* m_heading;
    QPlainTextEdit* m_lines;
};

} // namespace halab::app
