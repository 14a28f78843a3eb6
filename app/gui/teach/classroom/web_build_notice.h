#pragma once

#include <QFrame>

namespace halab::app {

class WrapLabel;

/// Warns the teacher that browsers can only vote because HA Lab's web build is missing, and offers to choose its folder
/// or archive. Hidden if the web build is found.
class WebBuildNotice : public QFrame {
    Q_OBJECT

public:
    explicit WebBuildNotice(QWidget* parent = nullptr);

    void refresh();
    /// Saves `folder`, or what an archive unpacks to, as the location of the web build if it is complete, and otherwise
    /// shows what is missing.
    void setFolder(const QString& folder);

Q_SIGNALS:
    void folderChanged();

private:
    void showProblem(const QString& reason);

    WrapLabel* m_text;
};

} // namespace halab::app
