#pragma once

// The user as which the images of Prometheus and Alertmanager run. Used by the readers, the exports and `halab pair`.

#include <string_view>

namespace halab::deploy {

inline bool isDistrolessImage(std::string_view image) { return image.contains("-distroless"); }

/// Returns the numeric ID of the image's user, which is also that of its group.
inline int imageUserId(std::string_view image) { return isDistrolessImage(image) ? 65532 : 65534; }

inline std::string_view imageUserName(std::string_view image)
{
    return isDistrolessImage(image) ? "nonroot" : "nobody";
}

} // namespace halab::deploy
